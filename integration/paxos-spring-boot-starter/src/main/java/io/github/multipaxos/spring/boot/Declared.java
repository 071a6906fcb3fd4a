package io.github.multipaxos.spring.boot;

import io.github.multipaxos.spring.PaxosGroup;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.AutowireCandidateQualifier;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.ResolvableType;

/** A bean of the application as it is declared. Only {@link #get} creates it. */
record Declared(String name, ConfigurableListableBeanFactory beans) {

  static List<Declared> all(Class<?> type, ConfigurableListableBeanFactory beans) {
    return Arrays.stream(beans.getBeanNamesForType(type, true, false))
        .map(name -> new Declared(name, beans))
        .toList();
  }

  /** Leaves out what Spring would not inject by its type, such as the delegate of a decorator. */
  static List<Declared> candidates(Class<?> type, ConfigurableListableBeanFactory beans) {
    return all(type, beans).stream()
        .filter(
            bean ->
                bean.definition()
                    .map(it -> it.isAutowireCandidate() && it.isDefaultCandidate())
                    .orElse(true))
        .toList();
  }

  /** Returns the bean that Spring would choose from these. */
  static Optional<Declared> unique(List<Declared> all) {
    List<Declared> best = all.stream().filter(Declared::isPrimary).toList();
    if (best.isEmpty()) {
      best = all.stream().filter(it -> all.size() == 1 || !it.isFallback()).toList();
    }
    return best.size() == 1 ? Optional.of(best.get(0)) : Optional.empty();
  }

  private boolean isPrimary() {
    return definition().filter(AbstractBeanDefinition::isPrimary).isPresent();
  }

  private boolean isFallback() {
    return definition().filter(AbstractBeanDefinition::isFallback).isPresent();
  }

  private Optional<AbstractBeanDefinition> definition() {
    return beans.containsBeanDefinition(name)
        ? Optional.of((AbstractBeanDefinition) beans.getMergedBeanDefinition(name))
        : Optional.empty();
  }

  boolean is(Class<?> type) {
    return all(type, beans).contains(this);
  }

  Optional<String> group() {
    return Optional.ofNullable(beans.findAnnotationOnBean(name, PaxosGroup.class, false))
        .map(PaxosGroup::value);
  }

  /** Returns the type arguments that the bean has as a {@code raw}; none if they are unknown. */
  ResolvableType[] argumentsAs(Class<?> raw) {
    ResolvableType declared =
        definition()
            .map(AbstractBeanDefinition::getResolvableType)
            .filter(it -> !it.as(raw).equals(ResolvableType.NONE))
            .orElseGet(() -> ResolvableType.forClass(beans.getType(name, false)));
    ResolvableType[] types = declared.as(raw).getGenerics();
    return Arrays.stream(types).allMatch(it -> it.resolve() != null)
        ? types
        : new ResolvableType[0];
  }

  /** Returns the definition of a bean that is made from this one, with its types and its group. */
  RootBeanDefinition derived(Class<?> raw, Class<?> own) {
    RootBeanDefinition definition = new RootBeanDefinition(raw);
    definition.setTargetType(GenericTypes.of(raw, argumentsAs(own)));
    definition.setPrimary(isPrimary());
    group()
        .ifPresent(
            it -> definition.addQualifier(new AutowireCandidateQualifier(PaxosGroup.class, it)));
    return definition;
  }

  /** Returns the bean, which Spring then destroys after the one that needs it. */
  <T> T get(Class<T> type, String dependent) {
    T bean = beans.getBean(name, type);
    beans.registerDependentBean(name, dependent);
    return bean;
  }

  @Override
  public String toString() {
    return "'" + name + "'";
  }
}
