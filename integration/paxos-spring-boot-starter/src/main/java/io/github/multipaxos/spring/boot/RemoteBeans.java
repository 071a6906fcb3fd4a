package io.github.multipaxos.spring.boot;

import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.member.ServiceMachine;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.coordination.machine.CoordinationService;
import io.github.multipaxos.coordination.proto.Event;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.replica.ReplicaMachine;
import io.github.multipaxos.text.Settings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.ResolvableType;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.util.function.ThrowingSupplier;

/** Connects to the servers, unless the application has a client of its own. */
@Configuration(proxyBeanMethods = false)
@Conditional(OnProperties.AsClient.class)
@ConditionalOnMissingBean({PaxosClient.class, Coordination.class})
@Import(RemoteBeans.OfServices.class)
final class RemoteBeans {

  private final Settings settings;
  private final Bundles bundles;
  private final ClientOptions options;
  private final TrainingRun training;

  RemoteBeans(
      PaxosProperties properties, Bundles bundles, ClientOptions options, TrainingRun training) {
    this.training = training;
    this.settings = properties.settings();
    this.bundles = bundles;
    this.options = options;
  }

  @Bean
  @ConditionalOnMissingBean({Service.class, ReplicaMachine.class})
  PaxosClient<Request, Reply, Event> paxosCoordinationClient() throws IOException {
    return start(CoordinationService.SERVICE, Optional.empty());
  }

  @Bean("paxosCoordination")
  @Conditional(OnProperties.Locks.class)
  @ConditionalOnMissingBean(name = "paxosCoordinationClient")
  Coordination locksBesideAService() throws IOException {
    refuseCommonGroup();
    return Coordination.over(start(CoordinationService.SERVICE, Optional.empty()));
  }

  private void refuseCommonGroup() {
    settings.refuse(
        "client.group"::equals,
        "would hold for every client of this application; remove it, and put @PaxosGroup on the"
            + " Service bean that it is for");
  }

  /** Without a group, the server chooses by the name of the service. */
  private <C, R, E> PaxosClient<C, R, E> start(Service<C, R, E> service, Optional<String> group)
      throws IOException {
    RemoteClient.Builder<C, R, E> client = RemoteClient.builder(service).options(options);
    bundles.follow("client.ssl-bundle", bundle -> {}).ifPresent(client::tls);
    group
        .map(it -> settings.get("main", it::equalsIgnoreCase).orElse(false) ? PaxosHost.MAIN : it)
        .ifPresent(client::group);
    if (TrainingRun.isOn()) {
      client.seeds(training.silentServer());
    }
    return client.settings(settings).start();
  }

  /**
   * Declares a client for the service, or {@code BEAN.client} for each of several and for a record
   * machine.
   */
  static final class OfServices implements ImportBeanDefinitionRegistrar {

    private final ConfigurableListableBeanFactory beans;

    OfServices(BeanFactory beans) {
      this.beans = (ConfigurableListableBeanFactory) beans;
    }

    @Override
    public void registerBeanDefinitions(
        AnnotationMetadata unused, BeanDefinitionRegistry registry) {
      register(registry);
    }

    void register(BeanDefinitionRegistry registry) {
      List<Declared> all = new ArrayList<>(Declared.candidates(Service.class, beans));
      all.addAll(
          Declared.candidates(ReplicaMachine.class, beans).stream()
              .filter(this::lacksService)
              .toList());
      boolean hasGroups = all.stream().anyMatch(it -> it.group().isPresent());
      List<Declared> services =
          Declared.unique(all).filter(it -> !hasGroups).map(List::of).orElse(all);
      for (Declared service : services) {
        boolean isMachine = service.is(ReplicaMachine.class);
        String name =
            services.size() == 1 && !isMachine ? "paxosServiceClient" : service.name() + ".client";
        RootBeanDefinition definition =
            service.derived(PaxosClient.class, isMachine ? ServiceMachine.class : Service.class);
        definition.setInstanceSupplier(
            ThrowingSupplier.of(() -> start(service, name, services.size() > 1)));
        registry.registerBeanDefinition(name, AheadOfTime.leftOut(definition));
      }
    }

    private boolean lacksService(Declared machine) {
      ResolvableType[] own = machine.argumentsAs(ServiceMachine.class);
      return Declared.candidates(Service.class, beans).stream()
          .filter(it -> it.group().equals(machine.group()))
          .map(it -> it.argumentsAs(Service.class))
          .noneMatch(it -> it.length == 0 || own.length == 0 || it[0].isAssignableFrom(own[0]));
    }

    private PaxosClient<?, ?, ?> start(Declared service, String name, boolean hasOthers)
        throws IOException {
      RemoteBeans remote =
          Declared.all(RemoteBeans.class, beans).get(0).get(RemoteBeans.class, name);
      if (hasOthers) {
        remote.refuseCommonGroup();
      }
      Object found = service.get(Object.class, name);
      Service<?, ?, ?> bean =
          found instanceof ReplicaMachine<?, ?, ?> machine
              ? machine.service()
              : (Service<?, ?, ?>) found;
      return remote.start(bean, service.group());
    }
  }
}
