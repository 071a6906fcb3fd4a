package io.github.multipaxos.spring.boot;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.host.run.HostHandle;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.ReplicaMachine;
import io.github.multipaxos.text.Settings;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/** Reports the properties and state machines that a bean of the application has left unused. */
record UnusedParts(Connection connection, Settings settings, ConfigurableListableBeanFactory beans)
    implements SmartInitializingSingleton {

  @Override
  public void afterSingletonsInstantiated() {
    connection
        .host()
        .ifPresent(
            host ->
                HostHandle.of(host).codedWarnings().stream()
                    .filter(it -> !it.isWait()) // the host logs a wait that lasts
                    .forEach(it -> warn(it.text())));
    if (connection.isMember()) {
      Declared.candidates(ReplicaMachine.class, beans).forEach(this::warnOfService);
    }
    if (!Declared.all(Groups.class, beans).isEmpty()) {
      List<Declared> running = MemberKind.machines(settings, beans);
      if (running.size() == 1) {
        warnOfOthers(running.get(0));
      }
    } else if (!Declared.all(NodeSetup.class, beans).isEmpty()) {
      MemberKind.onlyMachine(beans).ifPresent(this::warnOfOthers);
    } else if (MemberKind.isPlaced(settings)) {
      reportOwnMember();
    }
  }

  private void warnOfService(Declared machine) {
    Service<?, ?, ?> own = beans.getBean(machine.name(), ReplicaMachine.class).service();
    for (Declared other : Declared.candidates(Service.class, beans)) {
      Service<?, ?, ?> service = beans.getBean(other.name(), Service.class);
      if (service.name().equals(own.name()) && !service.equals(own)) {
        warn(
            "the RecordMachine %s has its own service, so a member ignores the bean %s and its validator; remove the bean, and override service() to add one"
                .formatted(machine, other));
      }
    }
  }

  private void warnOfOthers(Declared running) {
    List<Declared> others =
        Declared.candidates(StateMachine.class, beans).stream()
            .filter(it -> !it.equals(running))
            .toList();
    if (!others.isEmpty()) {
      warn(
          "the member runs the state machine %s, but not %s; to run each in a group of its own, set paxos.main"
              .formatted(running, others));
    }
  }

  private void reportOwnMember() {
    List<Declared> own =
        Stream.of(
                PaxosHost.class, Replica.class, Endpoint.class, PaxosNode.class, Coordination.class)
            .flatMap(type -> Declared.all(type, beans).stream())
            .limit(1)
            .toList();
    if (own.isEmpty()) {
      return; // a parent context has the member
    }
    boolean isFleet = settings.has("fleet");
    if (!connection.isMember() && settings.has("data")) {
      throw new IllegalStateException(
          "%s and paxos.data ask for a member, but the Coordination bean %s takes the place of its lock service, and is only a client; remove the bean, or those properties"
              .formatted(isFleet ? "paxos.fleet.*" : "paxos.id", own.get(0)));
    }
    warn(
        "the starter runs no member, because the application has the bean %s; %s and paxos.data have no effect unless that bean reads them. To run one beside it, set paxos.main"
            .formatted(own.get(0), isFleet ? "paxos.fleet.*" : "paxos.id, paxos.members"));
  }

  private static void warn(String text) {
    AsyncLogger.of(UnusedParts.class).warn("{}", text);
  }
}
