package io.github.multipaxos.frameworks;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.XAConnectionFactory;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import javax.sql.XADataSource;
import org.apache.activemq.ActiveMQXAConnectionFactory;
import org.h2.jdbcx.JdbcDataSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;

/** Two databases and a broker, whose XA calls a test can delay or fail. */
@Configuration(proxyBeanMethods = false)
class Resources {

  interface Fault {
    /** Is called at points such as "stock.commit.before". */
    void at(String point) throws Exception;
  }

  static volatile Fault fault = point -> {};

  @Bean
  @Primary
  XADataSource orders(@Value("${databases}") String server) {
    return database(server, "orders");
  }

  @Bean
  XADataSource stock(@Value("${databases}") String server) {
    return database(server, "stock");
  }

  @Bean
  XAConnectionFactory queue(@Value("${broker}") String url) {
    ActiveMQXAConnectionFactory factory = new ActiveMQXAConnectionFactory(url);
    factory.getRedeliveryPolicy().setInitialRedeliveryDelay(0);
    return (XAConnectionFactory) watch("queue", XAConnectionFactory.class, factory);
  }

  private static XADataSource database(String server, String name) {
    JdbcDataSource source = new JdbcDataSource();
    source.setURL(server + "/" + name + ";WRITE_DELAY=0;LOCK_TIMEOUT=60000;TRACE_LEVEL_FILE=0");
    return (XADataSource) watch(name, XADataSource.class, source);
  }

  private static Object watch(String name, Class<?> type, Object target) {
    return Proxy.newProxyInstance(
        Resources.class.getClassLoader(),
        type == XAConnectionFactory.class
            ? new Class<?>[] {type, ConnectionFactory.class}
            : new Class<?>[] {type},
        (self, method, arguments) -> {
          if (method.getName().equals("equals")) {
            return self == arguments[0];
          }
          fault.at(name + "." + method.getName() + ".before");
          Object result;
          try {
            result = method.invoke(target, arguments);
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
          fault.at(name + "." + method.getName() + ".after");
          Class<?> returned = method.getReturnType();
          return returned.getSimpleName().startsWith("XA") ? watch(name, returned, result) : result;
        });
  }
}
