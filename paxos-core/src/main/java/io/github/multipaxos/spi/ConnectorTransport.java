package io.github.multipaxos.spi;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import java.io.Closeable;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The transport on the links of a {@link Connector}. Two nodes have two links, and each sends its
 * messages on the link of its own call. The first byte of a frame says whether a greeting or a
 * message follows.
 *
 * <p>The lock of this object orders the reports of connections. Only the transport's own threads
 * take it, and they call no meeting while they hold it.
 */
final class ConnectorTransport implements Transport {

  private static final byte GREETING = 1;
  private static final byte MESSAGE = 2;
  private static final int MAX_GREETING_BYTES = 1 + Greeting.MAX_BYTES;
  private static final int MAX_MESSAGE_BYTES = 64 << 20;
  private static final int QUEUE_BYTES = 16 << 20;
  private static final int MAX_STRANGERS = 64; // callers before the end of their handshake
  private static final int MAX_GUESTS = 16; // accepted callers that are no members
  private static final String CALLED_AGAIN = "the peer has called again";
  private static final long TICK_MILLIS = 500;
  private static final Duration HANDSHAKE_TIME = Duration.ofSeconds(10);
  private static final Duration ACTIVE_TIME = Duration.ofSeconds(2);

  private final Connector connector;
  private final ExecutorService threads =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          10,
          SECONDS,
          new SynchronousQueue<>(),
          Thread.ofPlatform().daemon().name("paxos-link-", 1).factory(),
          new ThreadPoolExecutor.DiscardPolicy());
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Set<Line> lines = ConcurrentHashMap.newKeySet();
  private final Set<NodeId> dialled = ConcurrentHashMap.newKeySet();
  private final Map<NodeId, Line> calls = new ConcurrentHashMap<>(); // only open ones
  private final Map<NodeId, Line> answers = new ConcurrentHashMap<>(); // only open ones
  private final Map<NodeId, Member> detours = new ConcurrentHashMap<>(); // see alternate
  private final Map<NodeId, ConnectionProblem> problems = new ConcurrentHashMap<>();
  private final Set<NodeId> connected = ConcurrentHashMap.newKeySet();
  private final Set<NodeId> lost = new HashSet<>(); // guarded by this
  private final Object gate = new Object();
  private volatile long resumes; // changed under gate
  private volatile boolean isPaused; // changed under gate
  private volatile List<Member> members = List.of();
  private volatile @Nullable Node node;

  private record Node(NodeId id, Receiver receiver, Handshake handshake) {}

  private interface Task {
    void run() throws InterruptedException;
  }

  ConnectorTransport(Connector connector) {
    this.connector = Objects.requireNonNull(connector, "connector");
  }

  @Override
  public void start(Identity self, Members members, PeerMemory peers, Receiver receiver)
      throws IOException {
    if (node != null || isClosed()) {
      throw new IllegalStateException("a transport can be started only once; create another one");
    }
    try {
      var _ = new Message.TimeoutNow(Ballot.NONE).toBytes(); // throws if the encoding is missing
      Member own = members.get(self.node()).orElseThrow();
      node = new Node(own.id(), receiver, receiver.handshake(self, own.address(), peers));
      listen(own);
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
    setMembers(members);
    spawn(this::accept);
    spawn(this::tick);
  }

  private void listen(Member own) throws IOException {
    try {
      connector.listen(own);
    } catch (IOException e) {
      throw new IOException(
          "cannot listen on %s (%s); check that the address is this machine's, and is free"
              .formatted(own.address(), e),
          e);
    }
  }

  private Node node() {
    return Objects.requireNonNull(node, "the transport has not been started");
  }

  private boolean isClosed() {
    return closed.getCount() == 0;
  }

  private void spawn(Task task) {
    threads.execute(
        () -> {
          try {
            task.run();
          } catch (InterruptedException _) {
            Thread.currentThread().interrupt(); // the transport is closed
          } catch (RuntimeException | Error e) {
            if (!isClosed()) {
              node().receiver().failed(e);
            }
          }
        });
  }

  private void accept() throws InterruptedException {
    while (!isClosed()) {
      try {
        Connector.Link link = connector.accept();
        List<Line> strangers = lines.stream().filter(it -> it.peer == null).toList();
        if (strangers.size() >= MAX_STRANGERS) {
          Collections.min(strangers, Comparator.comparingLong(it -> it.heardNanos))
              .end("too many callers have not finished their handshake");
        }
        spawn(new Line(link, null)::serve);
      } catch (IOException | RuntimeException _) {
        var _ = closed.await(TICK_MILLIS, MILLISECONDS); // the callers report it, and call again
      }
    }
  }

  private void tick() throws InterruptedException {
    do {
      Map<NodeId, Member> wanted = dialWanted();
      problems.keySet().retainAll(wanted.keySet());
      for (Line line : lines) {
        if (line.target != null && !line.target.equals(wanted.get(line.target.id()))) {
          line.end("the peer has another address, or is no member");
        } else if (line.settled.getCount() == 0) { // not earlier, or it could overtake the reply
          line.meeting.keepAlive();
        } else if (line.isOlderThan(HANDSHAKE_TIME)) {
          line.end("the handshake has not ended in time");
        }
      }
    } while (!closed.await(TICK_MILLIS, MILLISECONDS));
  }

  /** Calls the members and the callers that are not being called, and returns them all. */
  private Map<NodeId, Member> dialWanted() {
    Map<NodeId, Member> wanted = new HashMap<>();
    answers.forEach((id, line) -> line.callBack.ifPresent(it -> wanted.put(id, it)));
    members.forEach(it -> wanted.put(it.id(), it));
    wanted.remove(node().id());
    detours.keySet().retainAll(wanted.keySet());
    wanted.replaceAll(detours::getOrDefault);
    for (Member peer : wanted.values()) {
      if (dialled.add(peer.id())) {
        spawn(() -> dial(peer));
      }
    }
    return wanted;
  }

  private void dial(Member peer) {
    boolean hasOpened = false;
    try {
      Line line = new Line(connector.connect(peer), peer);
      line.serve();
      hasOpened = line.hasOpened;
    } catch (IOException | RuntimeException e) {
      problems.put(peer.id(), unreachable(peer.address() + ": " + e));
      onUnreachable(peer.id(), e instanceof ConnectException);
    } finally {
      if (!hasOpened) {
        alternate(peer.id());
      }
      dialled.remove(peer.id());
    }
  }

  /** Changes between the listed address and the one that the peer's open call advertises. */
  private void alternate(NodeId peer) {
    Line answer = answers.get(peer);
    if (detours.remove(peer) == null && answer != null) {
      answer.callBack.ifPresent(it -> detours.put(peer, it));
    }
  }

  private static ConnectionProblem unreachable(String reason) {
    return new ConnectionProblem(ConnectionProblem.Kind.UNREACHABLE, reason);
  }

  private synchronized void onUnreachable(NodeId peer, boolean isRefused) {
    if (!answers.containsKey(peer) && lost.remove(peer) && isRefused && !isClosed()) {
      node().receiver().gone(peer);
    }
  }

  /** Returns the line that this one displaces, which the caller must end. */
  private synchronized @Nullable Line onOpen(NodeId peer, Line line) {
    if (line.hasEnded.get() || isClosed()) {
      return null;
    }
    Line earlier = line.sameKind().get(peer);
    if (earlier != null) {
      onEnd(peer, earlier, CALLED_AGAIN);
    } else if (line.target == null
        && isGuest(peer)
        && answers.keySet().stream().filter(this::isGuest).count() >= MAX_GUESTS) {
      line.close(unreachable("too many nodes that are no members are connected"));
      return null;
    }
    line.sameKind().put(peer, line);
    if (calls.containsKey(peer) && answers.containsKey(peer) && connected.add(peer)) {
      problems.remove(peer);
      lost.remove(peer);
      node().receiver().connected(peer);
    }
    return earlier;
  }

  private boolean isGuest(NodeId peer) {
    return members.stream().noneMatch(it -> it.id().equals(peer));
  }

  private synchronized void onEnd(NodeId peer, Line line, String reason) {
    if (line.sameKind().remove(peer, line) && connected.remove(peer) && !isClosed()) {
      lost.add(peer);
      node().receiver().disconnected(peer, reason);
    }
  }

  @Override
  public void setMembers(Members members) {
    this.members = List.copyOf(members.all());
    lines.forEach(line -> line.meeting.recheck());
  }

  @Override
  public void send(NodeId to, Message message) {
    Line line = calls.get(to);
    if (line != null && connected.contains(to)) {
      line.enqueue(message, message.bytes());
    }
  }

  /** Does nothing, because the writer of a link always takes all that is queued. */
  @Override
  public void flush() {}

  private void deliver(NodeId from, Message message) {
    long before = resumes;
    if (!isClosed() && !node().receiver().receive(from, message)) {
      synchronized (gate) {
        isPaused |= resumes == before;
      }
    }
  }

  private void awaitResume() throws InterruptedException {
    synchronized (gate) {
      while (isPaused) {
        gate.wait();
      }
    }
  }

  @Override
  public void resume() {
    synchronized (gate) {
      resumes = resumes + 1;
      isPaused = false;
      gate.notifyAll();
    }
  }

  /** Covers one attempt to connect, and the wait for the next one. */
  @Override
  public Duration redialTime() {
    return Duration.ofSeconds(3);
  }

  @Override
  public Optional<ConnectionProblem> problem(NodeId peer) {
    return connected.contains(peer) ? Optional.empty() : Optional.ofNullable(problems.get(peer));
  }

  @Override
  public void close() {
    closed.countDown();
    closeQuietly(connector);
    lines.forEach(line -> closeQuietly(line.link));
    var _ = threads.shutdownNow();
    try {
      var _ = threads.awaitTermination(HANDSHAKE_TIME.toSeconds(), SECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt(); // as when a thread of the transport closes it
    }
    lines.forEach(line -> closeQuietly(line.link)); // those that no thread came to serve
  }

  private static void closeQuietly(Closeable resource) {
    try {
      resource.close();
    } catch (IOException | RuntimeException _) {
      // Nothing more is sent or received through it.
    }
  }

  private static byte[] frame(byte kind, byte[] bytes) {
    return ByteBuffer.allocate(1 + bytes.length).put(kind).put(bytes).array();
  }

  /** A greeting, a message, or the problem with which to end after everything before it. */
  private record Outgoing(Object content, long bytes) {}

  /** A link with its meeting, and with a thread for each direction. */
  private final class Line implements Meeting.Connection {
    private final Connector.Link link;
    private final @Nullable Member target; // null if the peer has called
    private final Meeting meeting;
    private final BlockingQueue<Outgoing> queue = new LinkedBlockingQueue<>();
    private final AtomicLong queuedBytes = new AtomicLong();
    private final CountDownLatch settled = new CountDownLatch(1); // opened or ended
    private final AtomicBoolean hasEnded = new AtomicBoolean();
    private volatile long heardNanos = System.nanoTime();
    private volatile @Nullable NodeId peer;
    private volatile Optional<Member> callBack = Optional.empty();
    private volatile @Nullable ConnectionProblem refusal;
    private volatile boolean isOpen;
    private volatile boolean hasOpened;

    Line(Connector.Link link, @Nullable Member target) {
      this.link = link;
      this.target = target;
      this.peer = target == null ? null : target.id();
      Handshake handshake = node().handshake();
      this.meeting = target == null ? handshake.answer(this) : handshake.call(target.id(), this);
      lines.add(this);
    }

    Map<NodeId, Line> sameKind() {
      return target == null ? answers : calls;
    }

    boolean isOlderThan(Duration time) {
      return System.nanoTime() - heardNanos > time.toNanos();
    }

    void serve() {
      spawn(this::write);
      try {
        meeting.begin();
        while (!hasEnded.get() && !isClosed()) {
          read();
        }
      } catch (IOException | RuntimeException e) {
        end(e.toString());
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      } finally {
        end("the transport has stopped");
      }
    }

    private void read() throws IOException, InterruptedException {
      boolean takesMessages = isOpen && target == null;
      if (takesMessages && isPaused) {
        awaitResume();
      }
      byte[] frame = link.read(takesMessages ? MAX_MESSAGE_BYTES : MAX_GREETING_BYTES);
      heardNanos = System.nanoTime();
      byte[] bytes = Arrays.copyOfRange(frame, 1, frame.length);
      if (frame[0] == GREETING) {
        meeting.receive(Greeting.fromBytes(bytes));
        settled.await(); // The limit of the next frame depends on the outcome.
      } else if (frame[0] == MESSAGE && takesMessages && isOpen) {
        deliver(Objects.requireNonNull(peer), Message.fromBytes(bytes));
      } else {
        throw new IOException("an unexpected frame; check which program is at the other end");
      }
    }

    void enqueue(Object content, long bytes) {
      if (queuedBytes.get() < QUEUE_BYTES) {
        queuedBytes.addAndGet(bytes);
        queue.add(new Outgoing(content, bytes));
      }
    }

    private void write() throws InterruptedException {
      try {
        while (!hasEnded.get()) {
          List<Outgoing> taken = new ArrayList<>(List.of(queue.take()));
          queue.drainTo(taken);
          write(taken);
        }
      } catch (IOException | RuntimeException e) {
        end(e.toString());
      }
    }

    private void write(List<Outgoing> taken) throws IOException {
      List<byte[]> frames = new ArrayList<>();
      for (Outgoing next : taken) {
        if (next.content() instanceof Message message) {
          frames.add(frame(MESSAGE, message.toBytes()));
        } else if (next.content() instanceof Greeting greeting) {
          frames.add(frame(GREETING, greeting.toBytes()));
        }
      }
      if (!frames.isEmpty()) {
        link.write(frames);
      }
      for (Outgoing sent : taken) {
        queuedBytes.addAndGet(-sent.bytes());
        if (sent.content() instanceof ConnectionProblem problem) {
          end(problem.reason());
        }
      }
    }

    void end(String reason) {
      if (hasEnded.compareAndSet(false, true)) {
        isOpen = false;
        settled.countDown();
        ConnectionProblem problem = Objects.requireNonNullElse(refusal, unreachable(reason));
        queue.add(new Outgoing(problem, 0)); // wakes the writer
        if (target != null) {
          problems.put(target.id(), problem);
        }
        NodeId known = peer;
        try {
          if (known != null) {
            onEnd(known, this, problem.reason());
          }
        } finally {
          lines.remove(this);
          closeQuietly(link); // last, so that a link that blocks here holds up no report
        }
      }
    }

    @Override
    public void send(Greeting greeting) {
      enqueue(greeting, greeting.toBytes().length);
    }

    @Override
    public void open(NodeId id, String address) {
      peer = id;
      callBack = address.isEmpty() ? Optional.empty() : Optional.of(Member.parse(id, address));
      isOpen = true;
      hasOpened = true;
      Line earlier = onOpen(id, this);
      if (earlier != null) {
        earlier.end(CALLED_AGAIN);
      }
      var _ = dialWanted();
    }

    @Override
    public void close(ConnectionProblem problem) {
      refusal = problem;
      isOpen = false;
      queue.add(new Outgoing(problem, 0));
    }

    @Override
    public void execute(Runnable task) {
      spawn(
          () -> {
            try {
              if (!hasEnded.get() && !isClosed()) {
                task.run();
                settled.countDown();
              }
            } catch (RuntimeException e) { // such as the error about a peer's malformed address
              end(e.toString());
            }
          });
    }

    @Override
    public Optional<String> authenticate(NodeId claimed) {
      return link.authenticate(claimed);
    }

    @Override
    public boolean isActive(NodeId id) {
      Line answer = answers.get(id);
      return answer != null && !answer.isOlderThan(ACTIVE_TIME);
    }
  }
}
