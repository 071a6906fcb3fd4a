package io.github.multipaxos.spring.boot;

import java.util.List;
import java.util.stream.Stream;
import org.springframework.beans.factory.aot.BeanRegistrationAotProcessor;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.SpringProperties;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Declares, at the start of an application that Spring has processed ahead of time, the beans that
 * the starter derives from the application's. Spring cannot generate code for them: they have
 * instance suppliers, and type arguments that need not be public.
 */
final class AheadOfTime implements BeanDefinitionRegistryPostProcessor {

  private final List<String> builtWith;
  private final boolean hasHost;
  private final List<String> xaBeans;

  AheadOfTime(List<String> builtWith, boolean hasHost, List<String> xaBeans) {
    this.builtWith = builtWith;
    this.hasHost = hasHost;
    this.xaBeans = xaBeans;
  }

  static boolean isBuilding() {
    return SpringProperties.getFlag("spring.aot.processing");
  }

  /** Keeps a definition out of the generated code, and returns it. */
  static RootBeanDefinition leftOut(RootBeanDefinition definition) {
    definition.setAttribute(BeanRegistrationAotProcessor.IGNORE_REGISTRATION_ATTRIBUTE, true);
    return definition;
  }

  @Override
  public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
    var beans = (ConfigurableListableBeanFactory) registry;
    List<String> given = switchesOf(beans);
    if (!given.equals(builtWith) && !TrainingRun.isOn()) {
      throw new IllegalStateException(
          "AOT processing has chosen the beans for %s, but the application starts with %s; give the build the same properties (docs/use/spring.md#aot-processing), or start without spring.aot.enabled"
              .formatted(builtWith, given));
    }
    if (hasHost) {
      new HostBeans(beans, environmentOf(beans)).register();
    }
    if (!Declared.all(RemoteBeans.class, beans).isEmpty()) {
      new RemoteBeans.OfServices(beans).register(registry);
    }
    if (!xaBeans.isEmpty()) {
      new XaBeans(beans).replaceAll(registry, xaBeans::contains);
    }
  }

  /** Returns the given properties that decide which beans exist. */
  private static List<String> switchesOf(ConfigurableListableBeanFactory beans) {
    PaxosProperties properties = PaxosProperties.of(environmentOf(beans), warning -> {});
    return Stream.of(
            Stream.of("enabled").filter(it -> properties.isEnabled()),
            Stream.of("servers", "fleet", "main", "serve", "status").filter(properties::asksFor),
            Stream.of("coordination", "transactions.enabled").filter(properties.settings()::isOn))
        .flatMap(keys -> keys.map(it -> "paxos." + it))
        .toList();
  }

  private static ConfigurableEnvironment environmentOf(ConfigurableListableBeanFactory beans) {
    return beans.getBean(
        ConfigurableApplicationContext.ENVIRONMENT_BEAN_NAME, ConfigurableEnvironment.class);
  }

  /** Adds an {@link AheadOfTime} to the generated code, with what the build has decided. */
  static final class Build implements BeanFactoryPostProcessor {
    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
      if (isBuilding()) {
        var registry = (BeanDefinitionRegistry) beans;
        RootBeanDefinition definition = new RootBeanDefinition(AheadOfTime.class);
        var arguments = definition.getConstructorArgumentValues();
        arguments.addIndexedArgumentValue(0, switchesOf(beans));
        arguments.addIndexedArgumentValue(1, !Declared.all(Groups.class, beans).isEmpty());
        arguments.addIndexedArgumentValue(
            2,
            beans.containsBeanDefinition(XaBeans.COMMIT)
                ? new XaBeans(beans).undo(registry)
                : List.of());
        registry.registerBeanDefinition("paxosDerivedBeans", definition);
      }
    }
  }
}
