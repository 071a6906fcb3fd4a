package io.github.multipaxos.replica.member;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.member.Authorizer;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.host.run.HostHandle;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.node.handle.StatusPort;
import io.github.multipaxos.replica.FurtherGroup;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.ReplicaMachine;
import io.github.multipaxos.replica.run.ServedMachine;
import io.github.multipaxos.replica.types.MachineTypes;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.text.development.DevelopmentSettings;
import io.github.multipaxos.text.unused.UnusedSettings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Starts a {@link ReplicaHandle}, with its host, its further groups and its ports. */
final class ReplicaBuilder<S, C, R> implements Replica.Builder<S, C, R> {

  private final ReplicaMachine<S, C, R> machine;
  private final List<StartedGroup<?>> groups = new ArrayList<>();
  private final List<Consumer<ClientServer.Builder<C>>> port = new ArrayList<>();
  private Consumer<PaxosNode.Builder<?, ?>> node = it -> {};
  private SessionLimits limits = SessionLimits.defaults();
  private @Nullable Settings settings;

  ReplicaBuilder(ReplicaMachine<S, C, R> machine) {
    this.machine =
        Objects.requireNonNull(machine, "a replica needs a state machine, which is null");
  }

  @Override
  public Replica.Builder<S, C, R> settings(Settings more) {
    Objects.requireNonNull(more, "settings(…) needs settings, which are null");
    settings = settings == null ? more : more.or(settings);
    return this;
  }

  @Override
  public Replica.Builder<S, C, R> group(FurtherGroup<?> group) {
    groups.add(
        (StartedGroup<?>) Objects.requireNonNull(group, "group(…) needs a group, which is null"));
    return this;
  }

  @Override
  public Replica.Builder<S, C, R> authorizer(Authorizer<C> authorizer) {
    Objects.requireNonNull(authorizer, "authorizer(…) needs an authorizer, which is null");
    return port(it -> it.authorizer(authorizer));
  }

  @Override
  public Replica.Builder<S, C, R> port(Consumer<ClientServer.Builder<C>> options) {
    port.add(Objects.requireNonNull(options, "port(…) needs options, which are null"));
    return this;
  }

  @Override
  public Replica.Builder<S, C, R> node(Consumer<PaxosNode.Builder<?, ?>> options) {
    node = node.andThen(Objects.requireNonNull(options, "node(…) needs options, which are null"));
    return this;
  }

  @Override
  public Replica.Builder<S, C, R> sessionLimits(SessionLimits limits) {
    this.limits = Objects.requireNonNull(limits, "sessionLimits(…) needs limits, which are null");
    return this;
  }

  @Override
  public Replica<S, C, R> start() throws IOException {
    if (settings != null) {
      return startFrom(settings);
    } else if (!groups.isEmpty() || !port.isEmpty()) {
      throw new IllegalArgumentException(
          "group(…), authorizer(…) and port(…) are for a replica with a host of its own; call settings(…) too");
    }
    return ReplicaHandle.startServing(served(), limits, node);
  }

  Replica<S, C, R> startOnHost(Consumer<PaxosHost.Builder> options) throws IOException {
    ServedMachine<S, C, R> served = served(); // before a directory is made for bad types
    PaxosHost.Builder builder = PaxosHost.builder().cluster(machine.name());
    options.accept(builder);
    PaxosHost host = builder.start();
    try {
      return new ReplicaHandle<>(served, limits, host.main(), host, /* migratesByItself= */ true);
    } catch (IOException | RuntimeException | Error e) {
      host.close();
      throw e;
    }
  }

  private Replica<S, C, R> startFrom(Settings settings) throws IOException {
    check(settings);
    Map<String, StartedGroup<?>> further = StartedGroup.byName(groups);
    ServedMachine<S, C, R> served = served(); // before a directory is made for bad types
    PaxosHost host = PaxosHost.builder().cluster(machine.name()).settings(settings).start();
    Runnable release = HostHandle.of(host).holdReadiness();
    Runnable closeStatus = () -> {};
    ReplicaHandle<S, C, R> replica = null;
    try {
      closeStatus = StatusPort.ofHost(host, settings);
      replica =
          StartedGroup.startAll(
              host,
              (name, main) ->
                  new ReplicaHandle<>(
                      served, limits, main.andThen(node), host, /* migratesByItself= */ true),
              further);
      if (UnusedSettings.opensClientPort(settings)) {
        ClientServer.Builder<C> server =
            ClientServer.builder(replica.endpoint()).settings(settings);
        port.forEach(it -> it.accept(server));
        replica.server = server.start();
      }
      replica.closeStatus = closeStatus;
      release.run();
      return replica;
    } catch (IOException | RuntimeException | Error e) {
      try {
        if (replica != null) {
          groups.forEach(it -> it.abandon(e));
          replica.close();
        }
        host.close();
      } finally {
        closeStatus.run();
      }
      throw e;
    }
  }

  private ServedMachine<S, C, R> served() {
    return new ServedMachine<>(machine, MachineTypes.of(machine));
  }

  private static void check(Settings settings) throws IOException {
    Consumer<String> log = AsyncLogger.of(Replica.class)::warn;
    requirePlace(settings);
    if (DevelopmentSettings.isOn(settings)) {
      DevelopmentSettings.check(settings); // before the port's own check asks for TLS
    }
    if (UnusedSettings.opensClientPort(settings)) {
      ClientServer.check(settings);
    } else {
      settings.refuse(
          key -> key.startsWith("serve."),
          "has no effect without " + settings.nameOf("serve.listen"));
    }
    UnusedSettings.ofApplication(settings, log);
    settings.warn(
        key -> key.matches("client\\.(ttl|grace|timeout)") && !settings.has("servers"),
        "has no effect on a replica or its client(), unless your code passes it to ClientOptions.with",
        log);
    StatusPort.check(settings);
  }

  static void requirePlace(Settings settings) {
    String peers = settings.has("join-as") ? "join-as" : "members";
    boolean needsOnlyData = settings.has("fleet") || DevelopmentSettings.isOn(settings);
    for (String key : needsOnlyData ? List.of("data") : List.of("id", peers, "data")) {
      if (!settings.has(key)) {
        throw new IllegalArgumentException(
            "a replica needs the setting "
                + settings.nameOf(key)
                + "; the given ones are "
                + settings.givenKeys().stream().map(settings::nameOf).toList());
      }
    }
  }
}
