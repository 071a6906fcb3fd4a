package io.github.multipaxos.spring.boot;

import io.github.multipaxos.Codec;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.member.Authorizer;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.client.member.ServiceMachine;
import io.github.multipaxos.coordination.machine.CoordinationService;
import io.github.multipaxos.coordination.proto.Event;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.log.shared.SharedLogs;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.node.handle.NodeBuilder;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.ReplicaMachine;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.spring.NodeCustomizer;
import io.github.multipaxos.spring.boot.Layout.Group;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.BeanCurrentlyInCreationException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractAutowireCapableBeanFactory;
import org.springframework.core.ResolvableType;

/** Starts the groups of a {@link Layout} on a host, each with the beans that belong to it. */
final class Groups {

  record Started(
      PaxosNode<?, ?> node,
      Optional<Endpoint<?, ?, ?>> endpoint,
      Optional<Replica<?, ?, ?>> replica) {
    static Started of(Endpoint<?, ?, ?> endpoint) {
      return new Started(endpoint.node(), Optional.of(endpoint), Optional.empty());
    }

    static Started of(Replica<?, ?, ?> replica) {
      return new Started(replica.node(), Optional.of(replica.endpoint()), Optional.of(replica));
    }
  }

  private final NodeSetup setup;
  private final ConfigurableListableBeanFactory beans;
  private final Layout layout;
  private final Optional<Owners> owners;
  private final Map<Group, Started> started = new HashMap<>();
  private final Set<Group> starting = new HashSet<>();

  /** The groups that vote, and restore their snapshots when the others have started. */
  private final Set<Group> waiting = new HashSet<>();

  /** A state machine can be started only once, so a later request gets the same failure. */
  private final Map<Group, Exception> failures = new HashMap<>();

  Groups(NodeSetup setup, ConfigurableListableBeanFactory beans) throws IOException {
    this.setup = setup;
    this.beans = beans;
    this.layout = Layout.of(setup.settings(), beans);
    for (Class<?> type : List.of(NodeCustomizer.class, Authorizer.class, SessionLimits.class)) {
      Declared.all(type, beans).forEach(this::requireGroup);
    }
    this.owners = setup.check(layout);
    layout
        .main()
        .map(it -> setup.settings().group(it.name(), layout.names()))
        .ifPresent(
            own ->
                own.refuse(
                    key -> true,
                    "is for the main group, whose settings begin with paxos.groups.main; rename it"));
  }

  private void requireGroup(Declared part) {
    if (part.group().filter(it -> layout.named(it).isEmpty()).isPresent()) {
      throw new IllegalStateException(
          "the bean %s belongs to the group '%s', but the groups are %s; correct its @PaxosGroup"
              .formatted(part, part.group().get(), layout.names()));
    }
  }

  PaxosHost startHost() throws IOException {
    PaxosHost host = setup.startHost(layout.main().map(Group::kind).orElse(Layout.PLAIN));
    try {
      // Whom a key means must not depend on the order in which the groups start.
      layout.groups().stream()
          .filter(it -> !layout.isMain(it))
          .forEach(it -> host.group(it.name()));
      setup.openStatus(host);
      return host;
    } catch (IOException | RuntimeException e) {
      host.close();
      throw e;
    }
  }

  boolean hasLocksBesideMain() {
    return layout.groups().stream().anyMatch(it -> it.machine().isEmpty() && !layout.isMain(it));
  }

  PaxosNode<?, ?> mainNode() throws IOException {
    return start(layout.main().orElseThrow().machine()).node();
  }

  @SuppressWarnings("unchecked") // no machine stands for that service
  Endpoint<Request, Reply, Event> locks() throws IOException {
    return (Endpoint<Request, Reply, Event>) start(Optional.empty()).endpoint().orElseThrow();
  }

  /** Starts the group of a state machine, or else the lock service, unless it runs. */
  synchronized Started start(Optional<Declared> machine) throws IOException {
    Group group =
        layout.groups().stream()
            .filter(it -> it.machine().equals(machine))
            .findFirst()
            .orElseThrow();
    Started known = started.get(group);
    if (known != null) {
      return known;
    }
    Exception failure = failures.get(group);
    if (failure instanceof IOException checked) {
      throw checked;
    } else if (failure instanceof RuntimeException unchecked) {
      throw unchecked;
    } else if (waiting.contains(group)) {
      throw new BeanCurrentlyInCreationException(group.name(), "the group has yet to restore");
    }
    Started fresh;
    starting.add(group);
    try {
      fresh = startNew(group);
    } catch (BeansException e) {
      throw e; // the state machine has not been used
    } catch (IOException | RuntimeException e) {
      failures.put(group, e);
      throw e;
    } finally {
      starting.remove(group);
    }
    started.put(group, fresh);
    owners.ifPresent(it -> it.note(group));
    setup.started(fresh.node());
    return fresh;
  }

  /**
   * Starts stored groups in the middle of the start of another, so that they vote during its
   * restore (rule E15). Each does the same before its own restore. All of this happens on the
   * thread that creates the beans, because another thread could wait for Spring's locks forever.
   */
  private void startOthers(Group first, PaxosHost host, Predicate<Group> isWanted) {
    if (!Thread.holdsLock(this)) { // the host opens a replica long after the start of its node
      return;
    }
    waiting.add(first);
    try {
      for (Group other : layout.groups()) {
        Path directory = host.directoryOf(layout.isMain(other) ? PaxosHost.MAIN : other.name());
        if (isWanted.test(other) && !starting.contains(other) && mayCreate(other)) {
          startIfStored(other, directory);
        }
      }
    } finally {
      waiting.remove(first);
    }
  }

  /** With circular references, Spring would hand out unfinished beans instead of refusing. */
  private boolean mayCreate(Group group) {
    boolean refusesCycles =
        beans instanceof AbstractAutowireCapableBeanFactory factory
            && !factory.isAllowCircularReferences();
    return group.machine().stream()
        .map(Declared::name)
        .allMatch(
            it ->
                !beans.isCurrentlyInCreation(it) && (refusesCycles || beans.containsSingleton(it)));
  }

  /** A new group has no votes to lose, and takes its members from those that have started. */
  private void startIfStored(Group group, Path directory) {
    try {
      if (SharedLogs.ownerOf(directory).isPresent()) {
        start(group.machine());
      }
    } catch (IOException | RuntimeException e) {
      // Its state machine may inject a bean of a waiting group. Its own beans report any failure.
      AsyncLogger.of(Groups.class)
          .info(
              "cannot start the group '{}' before the restore of another: {}",
              group.name(),
              e.toString());
    }
  }

  @SuppressWarnings({"unchecked", "rawtypes"}) // the layout has matched the type arguments
  private Started startNew(Group group) throws IOException {
    List<NodeCustomizer> customizers = customizersOf(group);
    PaxosHost host = beans.getBean(HostBeans.HOST, PaxosHost.class);
    Consumer<PaxosNode.Builder<?, ?>> place =
        node -> {
          (layout.isMain(group) ? host.main() : host.group(group.name())).accept(node);
          setup.isolateInTest(node);
          customizers.forEach(it -> it.customize(node));
          TrainingRun.spareStore(node);
          NodeBuilder.of(node)
              .progress()
              .setBeforeRestore(() -> startOthers(group, host, it -> true));
          if (NodeBuilder.of(node)
              .hasDiskState()) { // it restores before it votes, so it cannot wait
            startOthers(group, host, it -> it.machine().isEmpty());
          }
        };
    if (group.machine().isEmpty()) {
      return Started.of(CoordinationService.start(place));
    }
    StateMachine machine = group.machine().get().get(StateMachine.class, HostBeans.HOST);
    if (group.part().isEmpty() && machine instanceof ReplicaMachine records) {
      if (!records.name().equals(group.kind())) {
        throw new IllegalStateException(
            "the state machine %s injects a bean of another group, so its name() must return a constant; change that, or inject the bean with @Lazy"
                .formatted(group.machine().get()));
      }
      return Started.of(
          Replica.builder(records).sessionLimits(limitsOf(group)).node(place).start());
    }
    RecordMachines.refuseHidden(machine);
    Object part = group.part().orElseThrow().get(Object.class, HostBeans.HOST);
    if (part instanceof Service service) {
      return Started.of(Endpoint.start(service, (ServiceMachine) machine, limitsOf(group), place));
    }
    PaxosNode.Builder builder = PaxosNode.builder(machine, (Codec) part);
    place.accept(builder);
    return new Started(builder.start(), Optional.empty(), Optional.empty());
  }

  @SuppressWarnings("rawtypes") // a class literal has no arguments
  private List<NodeCustomizer> customizersOf(Group group) {
    List<NodeCustomizer> own =
        partsOf(group, NodeCustomizer.class).stream()
            .map(it -> it.get(NodeCustomizer.class, HostBeans.HOST))
            .toList();
    return own.size() < 2
        ? own
        : beans
            .getBeanProvider(NodeCustomizer.class)
            .orderedStream()
            .filter(own::contains)
            .toList();
  }

  /** Limits decide what a log does, so those without a group hold whichever group is main. */
  private SessionLimits limitsOf(Group group) {
    List<Declared> all = Declared.candidates(SessionLimits.class, beans);
    List<Declared> own = annotatedFor(group, all);
    return only(
            own.isEmpty() ? all.stream().filter(it -> it.group().isEmpty()).toList() : own, group)
        .map(it -> it.get(SessionLimits.class, HostBeans.HOST))
        .orElseGet(SessionLimits::defaults);
  }

  /** A bean without a group belongs to main, unless it is declared for the commands of others. */
  private List<Declared> partsOf(Group group, Class<?> type) {
    List<Declared> all = Declared.candidates(type, beans);
    List<Declared> parts = new ArrayList<>(annotatedFor(group, all));
    for (Declared part : all) {
      ResolvableType[] commands = part.argumentsAs(type);
      boolean isForMain =
          layout.main().filter(it -> it.accepts(commands)).isPresent()
              || layout.groups().stream().noneMatch(it -> it.accepts(commands));
      if (part.group().isEmpty() && (isForMain ? layout.isMain(group) : group.accepts(commands))) {
        parts.add(part);
      }
    }
    return parts;
  }

  private static List<Declared> annotatedFor(Group group, List<Declared> all) {
    return all.stream().filter(it -> it.group().equals(Optional.of(group.name()))).toList();
  }

  private static Optional<Declared> only(List<Declared> parts, Group group) {
    Optional<Declared> part = Declared.unique(parts);
    if (part.isEmpty() && !parts.isEmpty()) {
      throw new IllegalStateException(
          "the beans %s all fit the group '%s'; give each the @PaxosGroup that it is for"
              .formatted(parts, group.name()));
    }
    return part;
  }

  record Served(Endpoint<?, ?, ?> endpoint, Authorizer<?> rules) {}

  /**
   * Returns the groups that remote clients may use, main first. Where some group has rules, a new
   * one must not be open to every client.
   */
  List<Served> served() throws IOException {
    boolean hasRules = !Declared.candidates(Authorizer.class, beans).isEmpty();
    List<Served> served = new ArrayList<>();
    for (Group group :
        layout.groups().stream().sorted(Comparator.comparing(it -> !layout.isMain(it))).toList()) {
      Optional<Endpoint<?, ?, ?>> endpoint = start(group.machine()).endpoint();
      if (endpoint.isEmpty()) {
        continue;
      }
      List<Declared> parts = partsOf(group, Authorizer.class);
      List<Declared> own = annotatedFor(group, parts);
      Optional<Declared> rules = only(own.isEmpty() ? parts : own, group);
      if (rules.isPresent()) {
        served.add(new Served(endpoint.get(), rules.get().get(Authorizer.class, HostBeans.HOST)));
      } else if (hasRules) {
        AsyncLogger.of(Groups.class)
            .warn(
                "remote clients cannot reach the group '{}', since only others have an Authorizer;"
                    + " to admit them, add one with its @PaxosGroup",
                group.name());
      } else {
        served.add(new Served(endpoint.get(), Authorizer.allowingAll()));
      }
    }
    return served;
  }
}
