package io.github.multipaxos.spring.boot;

import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.spring.integration.PaxosLockRegistry;
import io.github.multipaxos.spring.shedlock.PaxosLockProvider;
import net.javacrumbs.shedlock.core.LockProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.integration.support.locks.LockRegistry;

/** The adapters for the libraries that are on the class path. */
@Configuration(proxyBeanMethods = false)
final class AdapterBeans {

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "net.javacrumbs.shedlock.core.ExtensibleLockProvider")
  @ConditionalOnBean(Coordination.class)
  static final class ShedLock {
    @Bean
    @ConditionalOnMissingBean(LockProvider.class)
    PaxosLockProvider paxosLockProvider(Coordination coordination) {
      return new PaxosLockProvider(coordination);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.integration.support.locks.LockRegistry")
  @ConditionalOnBean(Coordination.class)
  static final class Integration {
    @Bean
    @ConditionalOnMissingBean(LockRegistry.class)
    PaxosLockRegistry paxosLockRegistry(Coordination coordination) {
      return new PaxosLockRegistry(coordination);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.web.bind.annotation.ControllerAdvice")
  @ConditionalOnWebApplication
  static final class Web {
    @Bean
    HttpAnswers paxosHttpAnswers() {
      return new HttpAnswers(AsyncLogger.of(HttpAnswers.class)::warn);
    }
  }
}
