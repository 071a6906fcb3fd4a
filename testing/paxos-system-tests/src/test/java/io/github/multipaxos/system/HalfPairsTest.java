package io.github.multipaxos.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.table.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A table takes no string with half of a surrogate pair, but it takes such a {@code char}. */
class HalfPairsTest {

  private static final char HALF = '\ud83d';

  record Name(char initial, List<Character> others) {}

  record Names(Table<Long, Name> names) {}

  record Put(char initial) implements Command<Register, Character> {
    @Override
    public Character applyTo(Register register, Moment at) {
      register.put(new Name(initial, List.of(initial)));
      return initial;
    }
  }

  static final class Register extends TableMachine<Names, Put, Object> {
    void put(Name name) {
      state().names().put(1L, name);
    }
  }

  @Test
  void noFormatReplacesTheHalf(@TempDir Path directory) throws IOException {
    Path data = directory.resolve("data");
    Map<String, Object> settings = Map.of("development", true);
    try (var member = new RowMember<>(new Register(), data, settings)) {
      member.replica.client().call(new Put(HALF)).join();
      Path backup = directory.resolve("now.backup");
      member.replica.node().backup(backup).join();
      String exact = "'initial':{'$utf16':'d83d'}";

      assertThat(member.paxos("export", backup.toString()).get(1)).contains(exact);
      assertThat(member.paxos("get", "names", "1")).singleElement().asString().contains(exact);
      assertThat(member.paxos("scan", "names", "--format", "plain"))
          .containsExactly(
              "{'table':'names','key':1,'value':{'initial':'\\ud83d','others':['\\ud83d']}}");
      assertThat(member.paxos("scan", "names", "--format", "csv"))
          .contains("1,'''\\ud83d''','[''\\ud83d'']'");
      assertThat(member.http("GET /tables/names/rows", "Host: localhost", "Accept: text/plain"))
          .contains("  \\ud83d  ", "[{\"$utf16\":\"d83d\"}]");
      assertThat(member.paxos("call", "Put", "{\"initial\":\"\\ud83d\"}"))
          .containsExactly("'\\ud83d'");
    }
  }
}
