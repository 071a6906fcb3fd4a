package io.github.multipaxos.transport.netty.mesh;

import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.shared.SharedPort;
import io.netty.channel.Channel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Owns what the transports of a host share, and knows the {@link Seat} of each running group. */
public final class HostPort implements SharedPort {

  private static final long CLOSE_SOCKET_MILLIS = 1000;
  private static final int MAX_LOOPS = 8;
  private static final int BACKLOG = 1024;
  private static final String MAIN = ""; // its key, which is no group's name

  private final ClusterId cluster;
  private final NettyOptions options;
  private final String threads;
  private final List<EventLoops> loops = new ArrayList<>();
  private final List<Integer> replicasOnLoop = new ArrayList<>();
  private final Resolver resolver;
  private final RateLimitedLog log;
  private final Turns turns = new Turns();
  private final HostLinks links;
  private final HostNames names;
  private final Reception reception;
  private final InquiryDesk desk;
  private final Set<CompletableFuture<byte[]>> awaited = ConcurrentHashMap.newKeySet();
  private final ChannelGroup sockets =
      new DefaultChannelGroup(ImmediateEventExecutor.INSTANCE, true);
  private final Map<String, Seat> seats = new HashMap<>(); // by the name in lower case
  private int revision = ThreadLocalRandom.current().nextInt(); // differs after a restart
  private boolean closed;
  private volatile BooleanSupplier isMainExpected = () -> false;
  private @Nullable TlsSockets tls;
  private @Nullable Channel server;

  /** Called by {@link SharedPort#open}. */
  public HostPort(
      ClusterId cluster, Member self, List<Member> hosts, NettyOptions options, boolean isFleet)
      throws IOException {
    this(cluster, self, hosts, options, isFleet, Network.newLog());
  }

  public HostPort(
      ClusterId cluster,
      Member self,
      List<Member> hosts,
      NettyOptions options,
      boolean isFleet,
      RateLimitedLog log)
      throws IOException {
    if (self.id().value() >= HOST_IDS) {
      throw new IllegalArgumentException(
          "the id of a host must be below "
              + HOST_IDS
              + ", was "
              + self.id()
              + "; higher ids belong to replicas that were restored or replaced");
    }
    this.cluster = cluster;
    this.options = options;
    this.log = log;
    this.links = new HostLinks(log);
    this.threads = "paxos-" + cluster + "-" + self.id() + "-net-";
    this.resolver = new Resolver(threads + "resolve", InetAddress::getAllByName);
    this.names = new HostNames(cluster, self, isFleet, options);
    this.desk = new InquiryDesk(this);
    this.reception = new Reception(this, options.handshakeTimeout(), log);
    try {
      int count = Math.min(MAX_LOOPS, Runtime.getRuntime().availableProcessors());
      for (int number = 1; number <= count; number++) {
        loops.add(EventLoops.open(threads + "shared-" + number, options.spin(), this::failed));
        replicasOnLoop.add(0);
      }
      listen(self, hosts);
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  private void listen(Member self, List<Member> hosts) throws IOException {
    List<InetSocketAddress> addresses = ListenAddress.of(self, hosts, options);
    if (options.tls().isPresent()) {
      Optional<String> own = Optional.of(self.host());
      tls =
          new TlsSockets(
              threads + "tls", options.tls().get(), it -> names.isNamedBy(it, self.id(), own));
      tls.endIdleThreads();
    }
    server =
        ServerSockets.bind(
            listeningLoop(),
            addresses,
            ListenAddress.later(self, hosts, options),
            AddressWatch.PERIOD,
            BACKLOG,
            self.id(),
            log,
            reception::accept);
  }

  @Override
  public Transport main() {
    return new MeshTransport(options, new Seat(this, null, options));
  }

  @Override
  public Transport group(String name, NettyOptions own) {
    if (!Preface.isName(name)) {
      throw new IllegalArgumentException(
          "the name of a group must have 1 to 64 letters, digits, dots, dashes or underscores, was '"
              + name
              + "'");
    }
    return new MeshTransport(own, new Seat(this, name, own));
  }

  @Override
  @SuppressWarnings("CollectionUndefinedEquality") // identity is meant
  public CompletableFuture<byte[]> ask(Member host, byte[] question) {
    CompletableFuture<byte[]> answer = new CompletableFuture<>();
    awaited.add(answer); // first, so that a concurrent close finds it
    var _ = answer.whenComplete((bytes, failure) -> awaited.remove(answer));
    if (question.length > MAX_INQUIRY_BYTES) {
      answer.completeExceptionally(
          new IOException("the question has more than " + MAX_INQUIRY_BYTES + " bytes"));
    } else if (isClosed()
        || !listeningLoop().execute(new Asking(this, host, question, answer)::begin)) {
      abandon(answer);
    }
    return answer;
  }

  private synchronized boolean isClosed() {
    return closed;
  }

  private static void abandon(CompletableFuture<byte[]> answer) {
    answer.completeExceptionally(new IOException("this host is closed"));
  }

  @Override
  public void answerWith(BiFunction<Integer, byte[], CompletableFuture<byte[]>> answerer) {
    desk.answerWith(answerer);
  }

  @Override
  public void locateWith(IntFunction<Optional<String>> addressOfHost) {
    names.locateWith(addressOfHost);
  }

  @Override
  public void expectMainWhile(BooleanSupplier condition) {
    isMainExpected = condition;
  }

  /**
   * Returns whether a call for a main group without a seat shows no mistake. The hosts of a fleet
   * wait for their replicas, and say so themselves.
   */
  boolean expectsMain() {
    return names.isFleet() || isClosed() || isMainExpected.getAsBoolean();
  }

  @Override
  public Optional<Duration> certificateValidity() {
    return Optional.ofNullable(tls).map(TlsSockets::validity);
  }

  // ---- what the seats share

  ClusterId cluster() {
    return cluster;
  }

  NettyOptions options() {
    return options;
  }

  Resolver resolver() {
    return resolver;
  }

  @Nullable TlsSockets tls() {
    return tls;
  }

  RateLimitedLog log() {
    return log;
  }

  Turns turns() {
    return turns;
  }

  HostLinks links() {
    return links;
  }

  Reception reception() {
    return reception;
  }

  HostNames names() {
    return names;
  }

  InquiryDesk desk() {
    return desk;
  }

  /** Returns the loop of the listening socket, which also runs all inquiries. */
  EventLoops listeningLoop() {
    return loops.get(0);
  }

  /** Has a socket closed with the host. A loop that ends during a task leaves its sockets open. */
  void closeAtTheEnd(Channel socket) {
    sockets.add(socket);
  }

  /** Returns a new loop for main. */
  EventLoops openLoop(Consumer<Throwable> onError) {
    return EventLoops.open(threads + "loop", options.spin(), onError);
  }

  /** Returns the shared loop with the fewest replicas, until {@link #giveBack}. */
  synchronized EventLoops takeLoop(String group, Consumer<Throwable> onError) {
    int index = replicasOnLoop.indexOf(Collections.min(replicasOnLoop));
    replicasOnLoop.set(index, replicasOnLoop.get(index) + 1);
    return new EventLoops(loops.get(index).threadName(), loops.get(index).group(), onError, group);
  }

  synchronized void giveBack(EventLoops taken) {
    for (int index = 0; index < loops.size(); index++) {
      if (loops.get(index).group().equals(taken.group())) {
        replicasOnLoop.set(index, replicasOnLoop.get(index) - 1);
      }
    }
  }

  // ---- the running groups

  synchronized void add(Seat seat) {
    if (closed) {
      throw new IllegalStateException("the host is closed; start another one");
    }
    Seat earlier = seats.putIfAbsent(keyOf(seat.group()), seat);
    if (earlier != null) {
      throw new IllegalStateException(
          (earlier.group() == null ? "the main group" : "group '" + earlier.group() + "'")
              + " runs on this host already; close it first, or choose a name that differs in more"
              + " than letter case");
    }
    revision++;
    if (seat.group() == null) {
      reception.onMainStarted();
    }
  }

  synchronized void remove(Seat seat) {
    seats.remove(keyOf(seat.group()), seat);
  }

  /** Returns the seat of a group in any letter case, or that of main for null. */
  synchronized @Nullable Seat seatOf(@Nullable String group) {
    return seats.get(keyOf(group));
  }

  /** Returns a number that changes when a group starts. */
  synchronized int revision() {
    return revision;
  }

  private static String keyOf(@Nullable String group) {
    return group == null ? MAIN : group.toLowerCase(Locale.ROOT);
  }

  private synchronized List<Seat> seats() {
    return List.copyOf(seats.values());
  }

  /** Returns the names under which the running groups have members on a host. */
  List<String> recordedNamesOf(int host) {
    return seats().stream()
        .flatMap(seat -> seat.members().stream())
        .filter(member -> Seat.hostOf(member.id()) == host)
        .map(Member::host)
        .distinct()
        .toList();
  }

  /** Reports an {@link Error} in work that belongs to no group, which stops them all. */
  void failed(Throwable error) {
    seats().forEach(seat -> seat.failed(error));
  }

  @Override
  public void close() {
    synchronized (this) {
      if (closed) {
        return;
      }
      closed = true;
    }
    awaited.forEach(HostPort::abandon);
    if (server != null) {
      // Netty warns of each connection that a loop accepts while it shuts down, so the socket
      // closes first. If the loop is busy for longer, the socket closes when the loop ends.
      server.close().awaitUninterruptibly(CLOSE_SOCKET_MILLIS);
    }
    seats().forEach(Seat::closeTransport);
    var unusedClosing = sockets.close();
    loops.forEach(EventLoops::close);
    resolver.close();
    if (tls != null) {
      tls.close();
    }
  }
}
