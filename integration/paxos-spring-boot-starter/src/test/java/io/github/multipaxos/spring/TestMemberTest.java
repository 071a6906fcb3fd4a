package io.github.multipaxos.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.coordination.Coordination;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.util.ReflectionTestUtils;

class TestMemberTest {

  @TempDir Path parent;

  private final ApplicationContextRunner test =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(PaxosAutoConfiguration.class))
          .withPropertyValues("paxos.test-member=true", "paxos.client.timeout=1m");

  private static Path directoryOf(ApplicationContext context) {
    return (Path) ReflectionTestUtils.getField(context.getBean("paxosTestMember"), "directory");
  }

  @Test
  void givesEachContextItsOwnMemberInPlaceOfTheDeployedOneAndLeavesNothing() {
    ApplicationContextRunner deployed =
        test.withPropertyValues(
            "paxos.id=${POD}",
            "paxos.members[0]=1=127.0.0.1:1",
            "paxos.members[1]=2=127.0.0.1:2",
            "paxos.data=" + parent.resolve("data"),
            "paxos.existing=true",
            "paxos.ssl-bundle=cluster",
            "paxos.status.listen=127.0.0.1:3",
            "paxos.serve.listen=127.0.0.1:4",
            "paxos.max-connections=5");
    List<Path> directories = new ArrayList<>();

    deployed.run(
        one -> {
          Duration ttl = Duration.ofMinutes(1);
          assertThat(one.getBean(Coordination.class).lock("a").acquire(ttl).join()).isPresent();
          deployed.run(
              other -> {
                assertThat(other.getBean(Coordination.class).lock("a").acquire(ttl).join())
                    .isPresent();
                directories.addAll(List.of(directoryOf(one), directoryOf(other)));
                assertThat(directories).allSatisfy(it -> assertThat(it).isNotEmptyDirectory());
              });
        });

    assertThat(directories).hasSize(2).allSatisfy(it -> assertThat(it).doesNotExist());
    assertThat(parent).isEmptyDirectory();
  }

  @Test
  void keepsTheDirectoryWhileTheBeansOfTheApplicationClose() {
    List<Path> directories = new ArrayList<>();
    List<Boolean> existed = new ArrayList<>();

    test.withBean(
            "job", DisposableBean.class, () -> () -> existed.add(Files.exists(directories.get(0))))
        .run(it -> directories.add(directoryOf(it)));

    assertThat(existed).containsExactly(true);
    assertThat(directories.get(0)).doesNotExist();
  }

  @Test
  void usesTheNewestCommandsFromTheStart() {
    class Third extends Echo {
      @Override
      public int newestCommandVersion() {
        return 3;
      }
    }

    test.withBean(Third.class, Third::new)
        .withUserConfiguration(Commands.class)
        .run(it -> assertThat(it.getBean(PaxosNode.class).commandVersion()).isEqualTo(3));
  }

  @Configuration(proxyBeanMethods = false)
  static class Commands {
    @Bean
    Codec<String> commands() {
      return Codec.strings();
    }
  }

  @Test
  void replacesTheServersOfARemoteClient() {
    ApplicationContextRunner remote =
        test.withPropertyValues("paxos.servers=127.0.0.1:1", "paxos.client.password=${SECRET}")
            .withUserConfiguration(AutoConfigurationTest.EchoService.class);

    remote.run(it -> assertThat(it).getFailure().hasMessageContaining("add its ServiceMachine"));
    remote
        .withBean(Echo.Served.class)
        .run(it -> assertThat(it).hasSingleBean(Endpoint.class).hasSingleBean(PaxosClient.class));
  }

  @Test
  void isRefusedOutsideTests() {
    test.withClassLoader(new FilteredClassLoader("org.springframework.test"))
        .run(it -> assertThat(it).getFailure().hasMessageContaining("only in tests"));
  }
}
