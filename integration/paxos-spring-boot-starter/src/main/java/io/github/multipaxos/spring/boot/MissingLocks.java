package io.github.multipaxos.spring.boot;

import io.github.multipaxos.coordination.Coordination;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.core.annotation.Order;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Tells an application that needs locks how to get them. ShedLock looks for its provider only when
 * a job runs, so that is checked here, before any member starts.
 */
final class MissingLocks implements BeanFactoryPostProcessor {

  static final String NEXT_STEP =
      "set paxos.coordination=true, which gives this application the lock service beside its own"
          + " service or state machine";

  private static final String PROVIDER = "net.javacrumbs.shedlock.core.LockProvider";
  private static final String SHEDLOCK = "net.javacrumbs.shedlock.spring.";

  @Override
  public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
    ClassLoader loader = beans.getBeanClassLoader();
    if (!ClassUtils.isPresent(PROVIDER, loader)) {
      return;
    }
    Class<?> provider = ClassUtils.resolveClassName(PROVIDER, loader);
    if (BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, provider, true, false).length
        > 0) {
      return;
    }
    List<? extends Class<?>> types =
        Arrays.stream(beans.getBeanDefinitionNames())
            .map(name -> beans.getType(name, false))
            .filter(Objects::nonNull)
            .toList();
    if (types.stream().anyMatch(it -> it.getName().startsWith(SHEDLOCK))) { // it is enabled
      types.forEach(MissingLocks::refuseJobs);
    }
  }

  private static void refuseJobs(Class<?> type) {
    if (type.getName().matches("(java|org\\.springframework|io\\.micrometer)\\..*")) {
      return; // their methods may mention classes that are absent
    }
    ReflectionUtils.doWithMethods(
        type,
        method -> {
          if (MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY)
              .isPresent(SHEDLOCK + "annotation.SchedulerLock")) {
            throw new IllegalStateException(
                "%s.%s has @SchedulerLock, but there is no LockProvider, so it would fail at every run; %s"
                    .formatted(
                        ClassUtils.getUserClass(type).getName(), method.getName(), NEXT_STEP));
          }
        });
  }

  /** Replaces Spring's advice to define the bean that the starter can give. */
  @Order(Ordered.HIGHEST_PRECEDENCE)
  static final class Analyzer extends AbstractFailureAnalyzer<NoSuchBeanDefinitionException> {

    private static final Set<String> TYPES =
        Set.of(
            Coordination.class.getName(),
            PROVIDER,
            "org.springframework.integration.support.locks.LockRegistry");

    private final BeanFactory beans;

    Analyzer(BeanFactory beans) {
      this.beans = beans;
    }

    @Override
    protected @Nullable FailureAnalysis analyze(
        Throwable failure, NoSuchBeanDefinitionException cause) {
      Class<?> type = cause.getBeanType();
      if (type == null
          || Stream.concat(Stream.of(type), Stream.of(type.getInterfaces()))
              .noneMatch(it -> TYPES.contains(it.getName()))
          || cause.getNumberOfBeansFound() > 0
          || !beans.containsBean("paxosProperties")
          || beans.containsBean("paxosCoordination")) {
        return null;
      }
      return new FailureAnalysis(
          "A bean needs a %s, but the application has no lock service: %s"
              .formatted(type.getSimpleName(), failure.getMessage()),
          "To get one, " + NEXT_STEP + ".",
          cause);
    }
  }
}
