package io.github.multipaxos.node.handle;

import static io.github.multipaxos.node.base.NodeSettings.required;

import io.github.multipaxos.Codec;
import io.github.multipaxos.DiskState;
import io.github.multipaxos.NodeListener;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.Attachments;
import io.github.multipaxos.node.base.Development;
import io.github.multipaxos.node.base.Levels;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.StartProgress;
import io.github.multipaxos.node.base.TimeSource;
import io.github.multipaxos.node.host.NoPeers;
import io.github.multipaxos.node.host.NodeSlot;
import io.github.multipaxos.node.host.RunningNode;
import io.github.multipaxos.node.host.Tenancy;
import io.github.multipaxos.node.host.ThreadedNode;
import io.github.multipaxos.node.observe.EventLogger;
import io.github.multipaxos.session.OwningSessions;
import io.github.multipaxos.session.OwningStateMachine;
import io.github.multipaxos.session.SessionMachine;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.text.development.DevelopmentSettings;
import io.github.multipaxos.text.parse.Values;
import io.github.multipaxos.text.unused.UnusedSettings;
import io.github.multipaxos.watch.Feed;
import io.github.multipaxos.wrapper.CallName;
import io.github.multipaxos.wrapper.CommandName;
import io.github.multipaxos.wrapper.Extensions;
import io.github.multipaxos.wrapper.TableLimits;
import io.github.multipaxos.wrapper.Wrapper;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Starts a {@link NodeHandle}. A host and the simulator also tell it where and how the node runs.
 */
public final class NodeBuilder<C, R> implements PaxosNode.Builder<C, R> {

  private final StateMachine<C, R> machine;
  private final Codec<C> codec;
  private ClusterId cluster = new ClusterId("default");
  private PaxosConfig config = PaxosConfig.defaults();
  private NodeListener listener = event -> {};
  private TimeSource time = TimeSource.SYSTEM;
  private Supplier<List<NodeWarning>> ownWarnings = List::of;
  private final List<Attachments.WakeUp<C>> wakeUps = new ArrayList<>();
  private final List<Feed<?>> feeds = new ArrayList<>();
  private @Nullable DiskState diskState;
  private List<CommandName> skipped = List.of();
  private boolean isJoining;
  private boolean isExisting;
  private boolean mayFound = true;
  private boolean isDevelopment;
  private TableLimits tables = TableLimits.defaults();
  private @Nullable Settings given;
  private @Nullable Settings ofHost;
  private @Nullable NodeId self;
  private @Nullable Members members;
  private @Nullable DurableLog log;
  private @Nullable Transport transport;
  private @Nullable Tenancy<PaxosNode<?, ?>> tenancy;
  private final StartProgress progress = new StartProgress(System::nanoTime);
  private RunningNode.Launcher launcher = ThreadedNode::start;

  NodeBuilder(StateMachine<C, R> machine, Codec<C> codec) {
    this.machine = machine;
    this.codec = codec;
  }

  @Override
  public NodeBuilder<C, R> self(int id) {
    this.self = NodeId.of(id);
    return this;
  }

  @Override
  public NodeBuilder<C, R> cluster(String name) {
    this.cluster = new ClusterId(name);
    return this;
  }

  @Override
  public NodeBuilder<C, R> members(String members) {
    return members(Members.parse(required(members, "members(…)")));
  }

  @Override
  public NodeBuilder<C, R> members(Members members) {
    this.members = members;
    return this;
  }

  @Override
  public NodeBuilder<C, R> joinsAs(int id, String address) {
    Member member = Member.parse(NodeId.of(id), required(address, "an address"));
    return self(id).members(Members.of(List.of(member))).joins();
  }

  @Override
  public NodeBuilder<C, R> joins() {
    this.isJoining = true;
    return this;
  }

  @Override
  public NodeBuilder<C, R> existing() {
    this.isExisting = true;
    return this;
  }

  @Override
  public NodeBuilder<C, R> development() {
    this.isDevelopment = true;
    return this;
  }

  @Override
  public NodeBuilder<C, R> log(DurableLog log) {
    this.log = log;
    return this;
  }

  @Override
  public NodeBuilder<C, R> transport(Transport transport) {
    this.transport = transport;
    return this;
  }

  @Override
  public NodeBuilder<C, R> config(PaxosConfig config) {
    this.config = required(config, "config(…)");
    return this;
  }

  @Override
  public NodeBuilder<C, R> settings(Settings settings) {
    given = given == null ? settings : settings.or(given);
    if (settings.has(DevelopmentSettings.KEY)) {
      isDevelopment = DevelopmentSettings.isOn(settings);
    }
    if (isDevelopment) {
      DevelopmentSettings.check(settings);
    }
    settings.get("id", it -> (int) Values.number(it, 1, Integer.MAX_VALUE)).ifPresent(this::self);
    cluster = settings.get("cluster", ClusterId::new).orElse(cluster);
    isJoining = settings.get("join", Values::bool).orElse(isJoining);
    isExisting = settings.get("existing", Values::bool).orElse(isExisting);
    mayFound = settings.get("bootstrap", Values::bool).orElse(mayFound);
    skipped = settings.get("skip-commands", CommandName::parseAll).orElse(skipped);
    limitTables(settings, tables.shared());
    config = config.with(settings);
    Optional<Members> listed = settings.get("members", Members::parse);
    listed.ifPresent(this::members);
    return settings
        .get(
            "join-as",
            address -> {
              if (self == null || listed.isPresent()) {
                throw new IllegalArgumentException("set id too, and leave out members");
              }
              if (settings.has("join") && !isJoining) {
                throw new IllegalArgumentException("contradicts join=false; remove one of them");
              }
              return joinsAs(self.value(), address);
            })
        .orElse(this);
  }

  @Override
  public NodeBuilder<C, R> wallClock(InstantSource wallClock) {
    this.time = TimeSource.withWallClock(required(wallClock, "wallClock(…)"));
    return this;
  }

  @Override
  public NodeBuilder<C, R> wakeUp(LongSupplier deadlineMillis, C command) {
    // A command that cannot be encoded fails here, and not on the leader when it is due.
    var _ = codec.encode(required(command, "a command for wakeUp(…)"));
    wakeUps.add(
        new Attachments.WakeUp<>(
            required(deadlineMillis, "a deadline for wakeUp(…)"), () -> command, this::wakeUpNow));
    return this;
  }

  @SuppressWarnings("unchecked") // a wrapper returns a command of its own
  private Optional<C> wakeUpNow(C command) {
    return Wrapper.of(machine)
        .map(it -> (Optional<C>) it.wakeUp().apply(command))
        .orElse(Optional.of(command));
  }

  @Override
  public NodeBuilder<C, R> feed(Feed<?> feed) {
    feeds.add(required(feed, "feed(…)"));
    return this;
  }

  @Override
  public NodeBuilder<C, R> diskState(DiskState store) {
    this.diskState = required(store, "diskState(…)");
    return this;
  }

  @Override
  public NodeBuilder<C, R> skipCommands(String names) {
    this.skipped = CommandName.parseAll(required(names, "skipCommands(…)"));
    return this;
  }

  @Override
  public NodeBuilder<C, R> listener(NodeListener listener) {
    this.listener = required(listener, "listener(…)");
    return this;
  }

  @Override
  public NodeBuilder<C, R> warnings(Supplier<List<NodeWarning>> warnings) {
    Supplier<List<NodeWarning>> earlier = ownWarnings;
    required(warnings, "warnings(…)");
    ownWarnings = () -> Stream.concat(earlier.get().stream(), warnings.get().stream()).toList();
    return this;
  }

  @Override
  public PaxosNode<C, R> start() throws IOException {
    try {
      return tenancy == null ? startNode() : tenancy.start(this::startNode);
    } catch (IOException e) {
      throw isDevelopment ? Development.withRemedy(e) : e;
    }
  }

  private PaxosNode<C, R> startNode() throws IOException {
    if (tenancy == null && given != null) {
      given.refuse(
          key -> key.startsWith("fleet."),
          "needs a host; give the settings to PaxosHost.builder(), and start this node as its"
              + " main()");
    }
    var checked = options(); // so that a missing one is reported before any warning
    Settings all = given == null ? Settings.of(Map.of()) : given;
    if (!(checked.transport() instanceof NoPeers)) {
      UnusedSettings.ofTransport(all);
    }
    if (tenancy == null) {
      boolean hasNoClients = !(machine instanceof OwningSessions || checked.isWitness());
      UnusedSettings.ofLoneNode(all, config.leaseDuration(), hasNoClients, EventLogger::warn);
    }
    boolean opensStatus = tenancy == null && StatusPort.isLeftToMember(all);
    progress.begin(checked.cluster().name(), checked.self().value());
    List<String> warnings = new ArrayList<>(missedCalls());
    if (isDevelopment) {
      warnings.add(Development.WARNING);
    }
    warnings.forEach(EventLogger::warn);
    NodeHandle<C, R> started =
        new NodeHandle<>(
            new NodeSlot<>(this::options, () -> launcher, tenancy),
            config.operationTimeout(),
            warnings,
            ownWarnings,
            new AtomicReference<>(() -> {}),
            new Extensions(),
            ofHost == null ? all : all.or(ofHost),
            false,
            null);
    if (opensStatus) {
      try {
        started.closeStatus.set(StatusPort.ofNode(started, all));
      } catch (IOException | RuntimeException e) {
        started.close();
        throw e;
      }
    }
    started.node.logWarnings(started::laterWarnings);
    progress.end();
    return started;
  }

  private void limitTables(Settings settings, Extensions shared) {
    int threads =
        settings
            .get("query-threads", it -> (int) Values.number(it, 1, 1024))
            .orElse(TableLimits.DEFAULT_QUERY_THREADS);
    tables =
        new TableLimits(
            settings
                .get("tables.stack", it -> TableLimits.checkedStack(Values.size(it)))
                .orElse(tables.stackBytes()),
            settings.get("tables.max-bytes", Values::size).orElse(tables.maxBytes()),
            settings.get("fail-calls", CallName::parseAll).orElse(tables.failedCalls()),
            threads,
            shared,
            settings.get("tables.store", TableLimits::namesDisk).orElse(tables.isOnDisk()),
            settings
                .get("tables.memory", it -> TableLimits.checkedMemory(Values.size(it)))
                .orElse(tables.memoryBytes()),
            settings.get("slow-request-threshold", Values::duration).orElse(tables.slowRequest()));
  }

  /** A host gives its nodes their ids and members, also in development. */
  private void checkDevelopment() {
    if (tenancy != null && !Development.isOf(cluster)) {
      throw new IllegalArgumentException(
          "development is for all groups of a host; give that setting to the host, not to a node");
    } else if (isJoining || (tenancy == null && (self != null || members != null))) {
      throw new IllegalArgumentException(
          "development runs one member without peers, and contradicts self(…), members(…) and"
              + " joins(). In production, remove development; otherwise remove these calls");
    }
  }

  private NodeSettings<C, R> options() {
    if (isDevelopment) {
      checkDevelopment();
    }
    boolean isPlaced = !isDevelopment || tenancy != null;
    NodeId id =
        required(
            isPlaced ? self : Development.MEMBER.id(),
            given == null ? "self(…)" : "the setting " + given.nameOf("id"));
    Members all =
        required(
            isPlaced ? members : Members.of(List.of(Development.MEMBER)),
            given == null
                ? "members(…)"
                : "the setting " + given.nameOf("members") + " or " + given.nameOf("join-as"));
    DurableLog disk = required(log, "log(…)");
    Transport network = isDevelopment ? new NoPeers() : required(transport, "transport(…)");
    if (diskState == null && machine.innermost() instanceof DiskState) {
      throw new IllegalArgumentException(
          "the state machine is a DiskState, but the node would not know of its files; pass it to"
              + " diskState(…) of the builder too");
    }
    return new NodeSettings<>(
        Development.nameOf(cluster, isDevelopment),
        id,
        all,
        isJoining,
        machine,
        codec,
        disk,
        network,
        config,
        listener,
        time,
        Levels.OWN,
        isExisting || !(mayFound || isJoining),
        new Attachments<>(
            wakeUps,
            feeds,
            diskState,
            skipped,
            config.eraseAfter().isZero() ? null : config.eraseAfter(),
            tables,
            progress),
        config.suspectSilence().orElse(NodeSettings.suspectsSilenceByDefault(config)));
  }

  /** Only warns: to make the calls would change what the commands in existing logs do. */
  private List<String> missedCalls() {
    if (!(machine.innermost() instanceof OwningStateMachine)) {
      return List.of();
    }
    String name = machine.innermost().getClass().getName();
    if (machine instanceof OwningStateMachine || machine instanceof SessionMachine) {
      return List.of(
          "this node never calls onTime or onSessionEnd of "
              + name
              + ". If it needs them, run it in an Endpoint or in OwningSessions, on a new cluster");
    }
    return wakeUps.isEmpty()
        ? List.of(
            "while the cluster is idle, this node calls neither onTime nor onSessionEnd of "
                + name
                + ". Add wakeUp(sessions::nextDeadlineMillis, SessionRequest.tick()) to its builder")
        : List.of();
  }

  /** Returns the implementation behind a builder. */
  public static <C, R> NodeBuilder<C, R> of(PaxosNode.Builder<C, R> builder) {
    if (builder instanceof NodeBuilder<C, R> own) {
      return own;
    }
    throw new IllegalArgumentException(
        builder + " is no builder of the library; pass one from PaxosNode.builder(…)");
  }

  /** Has the node start in this place among the groups of a host. */
  @SuppressWarnings("unchecked") // the guests of a builder's tenancy take a PaxosNode
  public void placeIn(Tenancy<?> place) {
    tenancy = (Tenancy<PaxosNode<?, ?>>) place;
  }

  /** Has the node start with this launcher. */
  public void launchWith(RunningNode.Launcher launcher) {
    this.launcher = launcher;
  }

  /** Has the node run with threads on this clock; see {@link NodeSettings#on}. */
  public void runOn(TimeSource clock) {
    launchWith(
        new RunningNode.Launcher() {
          @Override
          public <X, Y> RunningNode<X, Y> start(
              NodeSettings<X, Y> settings, @Nullable Tenancy<?> place) throws IOException {
            return ThreadedNode.start(settings.on(clock), place);
          }
        });
  }

  /**
   * Reads the limits of tables, and nothing else, from the settings of a host.
   *
   * @param shared what the groups of that host have in common
   */
  public void limitTablesByHost(Settings settings, Extensions shared) {
    limitTables(settings, shared);
    ofHost = settings;
  }

  /** Returns whether the node has been given a {@link DiskState}. */
  public boolean hasDiskState() {
    return diskState != null;
  }

  /** Returns how far the start of the node is. */
  public StartProgress progress() {
    return progress;
  }
}
