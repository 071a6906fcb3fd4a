package io.github.multipaxos.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.coordination.Coordination;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.core.io.support.SpringFactoriesLoader;
import org.springframework.core.io.support.SpringFactoriesLoader.ArgumentResolver;

class MissingLocksTest {

  @Test
  void springAdvisesThePropertyForAMissingCoordination() {
    DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
    beans.registerSingleton("paxosProperties", new Object());

    FailureAnalyzer first =
        SpringFactoriesLoader.forDefaultResourceLocation()
            .load(
                FailureAnalyzer.class,
                ArgumentResolver.of(BeanFactory.class, beans),
                (type, name, failure) -> {})
            .get(0);

    assertThat(first.analyze(new NoSuchBeanDefinitionException(Coordination.class)).getAction())
        .contains("paxos.coordination=true");
    assertThat(first.analyze(new NoSuchBeanDefinitionException(String.class))).isNull();
  }
}
