package io.github.multipaxos.testkit.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class DecoratorTest {

  interface Store {
    int size();

    void close() throws IOException;

    default String name() {
      return "default";
    }
  }

  private final Store store =
      new Store() {
        @Override
        public int size() {
          return 1;
        }

        @Override
        public void close() throws IOException {
          throw new IOException("full");
        }

        @Override
        public String name() {
          return "own";
        }
      };

  @Test
  void replacesItsPublicMethodsAndForwardsAllOthers() {
    Store proxy =
        new Decorator<Store>(store) {
          public int size() {
            return target.size() + 1;
          }
        }.proxy();

    assertThat(proxy.size()).isEqualTo(2);
    assertThat(proxy.name()).isEqualTo("own");
    assertThatThrownBy(proxy::close).isInstanceOf(IOException.class).hasMessage("full");
  }

  @Test
  void rejectsAMethodThatTheInterfaceLacks() {
    assertThatThrownBy(
            () ->
                new Decorator<Store>(store) {
                  public void clear() {}
                })
        .hasMessageContaining("clear() replaces no method");
  }
}
