package io.github.multipaxos.spring.boot;

import io.github.multipaxos.Codec;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.member.ServiceMachine;
import io.github.multipaxos.coordination.machine.CoordinationService;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.replica.RecordMachine;
import io.github.multipaxos.replica.ReplicaMachine;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.text.parse.Values;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.ResolvableType;

/**
 * Which groups a member has, and which is main. It follows from the code and the properties alone,
 * so that all instances agree, and never from the name or the order of beans.
 */
record Layout(List<Group> groups, Optional<Group> main) {

  static final String LOCKS = CoordinationService.SERVICE.name();
  static final String PLAIN = "default";
  static final String NO_MAIN = "none";

  /**
   * A state machine with its name.
   *
   * @param kind its name without an annotation, which as main is also its cluster's by default
   * @param machine empty for the lock service
   * @param part its {@code Service} or {@code Codec}; empty for a {@link RecordMachine}
   */
  record Group(String name, String kind, Optional<Declared> machine, Optional<Declared> part) {

    static Group named(String name) {
      return new Group(name, name, Optional.empty(), Optional.empty());
    }

    /** Returns whether a part that is declared for a type of commands can serve this group. */
    boolean accepts(ResolvableType[] ofPart) {
      ResolvableType[] own =
          machine
              .map(it -> it.argumentsAs(StateMachine.class))
              .orElse(new ResolvableType[] {ResolvableType.forClass(Request.class)});
      return ofPart.length == 0 || own.length == 0 || ofPart[0].isAssignableFrom(own[0]);
    }
  }

  static Layout alone(String name) {
    Group only = Group.named(name);
    return new Layout(List.of(only), Optional.of(only));
  }

  /** Returns whether a host runs the lock service. */
  static boolean hasLocks(Settings settings, ConfigurableListableBeanFactory beans) {
    return settings
        .get("coordination", Values::bool)
        .orElse(
            settings.get("main", LOCKS::equalsIgnoreCase).orElse(false)
                || Declared.candidates(StateMachine.class, beans).isEmpty());
  }

  static Layout of(Settings settings, ConfigurableListableBeanFactory beans) {
    List<Group> groups = new ArrayList<>();
    MemberKind.machines(settings, beans).forEach(it -> groups.add(groupOf(it)));
    List<Group> own = List.copyOf(groups);
    if (hasLocks(settings, beans)) {
      groups.add(Group.named(LOCKS));
    }
    own.forEach(it -> requireOwnName(it, groups));
    List<String> names = groups.stream().map(Group::name).toList();
    Optional<String> main = settings.get("main", it -> it);
    if (groups.isEmpty()) {
      throw nothingToRun();
    } else if (main.isEmpty() && own.size() > 1) {
      throw new IllegalStateException(
          "the application has the state machines %s, and only one can be main and own paxos.data; set paxos.main to the one that has run so far, or in a new cluster to any of them"
              .formatted(names));
    } else if (main.isEmpty()) {
      return new Layout(groups, Optional.of(groups.get(0)));
    } else if (main.get().equalsIgnoreCase(NO_MAIN)) {
      if (!settings.has("cluster")) {
        throw new IllegalArgumentException(
            "paxos.main=none needs paxos.cluster; if the cluster has run without that property, its"
                + " name is that of the service that was main");
      }
      return new Layout(groups, Optional.empty());
    }
    Optional<Group> chosen =
        groups.stream().filter(it -> it.name().equalsIgnoreCase(main.get())).findFirst();
    if (chosen.isEmpty()) {
      throw new IllegalArgumentException(
          "paxos.main is '%s', but the groups of this application are %s; give the name of a service or of a @PaxosGroup, not that of a bean"
              .formatted(main.get(), names));
    }
    return new Layout(groups, chosen);
  }

  static IllegalArgumentException nothingToRun() {
    return new IllegalArgumentException(
        "paxos.coordination is false and the application has no state machine, so the member would"
            + " run nothing; remove the property, or add a state machine");
  }

  private static Group groupOf(Declared machine) {
    if (machine.is(ReplicaMachine.class)) {
      String kind = RecordMachines.nameOf(machine);
      return new Group(machine.group().orElse(kind), kind, Optional.of(machine), Optional.empty());
    }
    boolean isServed = machine.is(ServiceMachine.class);
    ResolvableType[] types =
        machine.argumentsAs(isServed ? ServiceMachine.class : StateMachine.class);
    Declared part =
        isServed
            ? partOf(machine, Service.class, types)
            : partOf(machine, Codec.class, Arrays.copyOf(types, Math.min(1, types.length)));
    String kind = isServed ? serviceName(part) : PLAIN;
    String name = machine.group().or(part::group).orElse(kind);
    return new Group(name, kind, Optional.of(machine), Optional.of(part));
  }

  private static String serviceName(Declared service) {
    return service.get(Service.class, HostBeans.HOST).name();
  }

  private static Declared partOf(Declared machine, Class<?> raw, ResolvableType[] arguments) {
    ResolvableType type = GenericTypes.of(raw, arguments);
    List<Declared> fitting =
        Stream.of(machine.beans().getBeanNamesForType(type))
            .map(name -> new Declared(name, machine.beans()))
            .filter(
                it ->
                    it.group().isEmpty()
                        || it.group().equals(machine.group())
                        || (raw == Service.class && machine.group().isEmpty()))
            .toList();
    List<Declared> named =
        fitting.stream()
            .filter(
                it ->
                    it.group()
                        .or(
                            () ->
                                Optional.of(it)
                                    .filter(s -> raw == Service.class)
                                    .map(Layout::serviceName))
                        .filter(name -> machine.group().equals(Optional.of(name)))
                        .isPresent())
            .toList();
    // A primary service would silently give its name to every machine of its types.
    List<Declared> best = named.isEmpty() ? fitting : named;
    return Declared.unique(best)
        .filter(it -> best.size() == 1 || raw == Codec.class)
        .orElseThrow(
            () ->
                new IllegalStateException(
                    best.isEmpty()
                        ? "the state machine %s needs a bean of type %s; add one"
                            .formatted(machine, type)
                        : "the beans %s all fit the state machine %s; give it and its %s the same @PaxosGroup"
                            .formatted(best, machine, raw.getSimpleName())));
  }

  /**
   * Two machines of one kind both need an annotation. Otherwise the new one could inherit the name,
   * and the data, of the old one.
   */
  private static void requireOwnName(Group group, List<Group> all) {
    Declared bean = group.machine().orElseThrow();
    if (Stream.of("main", NO_MAIN).anyMatch(group.name()::equalsIgnoreCase)) {
      throw new IllegalStateException(
          "a group cannot be called '%s'; give the state machine %s another name with @PaxosGroup"
              .formatted(group.name(), bean));
    }
    for (Group other : all) {
      boolean isAlike =
          other.name().equalsIgnoreCase(group.name())
              || (bean.group().isEmpty() && other.kind().equals(group.name()));
      if (isAlike && !other.equals(group)) {
        throw new IllegalStateException(
            "the state machine %s and %s could both be the group '%s'; give each state machine a name of its own with @PaxosGroup, and that name to the one that has run so far"
                .formatted(
                    bean,
                    other.machine().map(Declared::toString).orElse("the lock service"),
                    group.name()));
      }
    }
  }

  List<String> names() {
    return groups.stream().map(Group::name).toList();
  }

  boolean isMain(Group group) {
    return main.equals(Optional.of(group));
  }

  Optional<Group> named(String name) {
    return groups.stream().filter(it -> it.name().equals(name)).findFirst();
  }
}
