package io.github.multipaxos.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.codec.Masked;
import io.github.multipaxos.codec.StoredName;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.table.Cell;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code paxos get} and {@code scan} print plain JSON and CSV. */
class ReportsTest {
  private static final List<String> TEXTS =
      List.of(
          "=1+1",
          "+1",
          "-1",
          "@a",
          " =1",
          "\t1",
          "'a",
          "\uFF1D1",
          "a,\"b\"\r\nc",
          "",
          "a;b",
          "é=\ud83d\ude00");

  private static RowMember<Request, Object> member;

  record KeyId(String tenant, long id) {}

  record ApiKey(String label, @Masked String secret) {}

  record Address(String city, Optional<Address> earlier) {}

  @SuppressWarnings("ArrayRecordComponent") // Rows are never compared.
  record Account(
      @StoredName("money") BigDecimal credit,
      long large,
      Instant since,
      byte[] logo,
      List<String> tags,
      Optional<Address> address,
      Optional<String> key) {}

  sealed interface Payment {}

  record Card(String last, int cents) implements Payment {}

  record Cash(int cents) implements Payment {}

  /** Fails as soon as it is shown, and quotes itself. */
  record Brittle(String text) {
    static volatile boolean isBroken;

    Brittle {
      if (isBroken) {
        throw new IllegalArgumentException(text);
      }
    }
  }

  record State(
      Table<String, Account> accounts,
      Table<KeyId, ApiKey> keys,
      Table<Integer, String> texts,
      Table<Integer, Payment> payments,
      Table<Integer, Integer> many,
      Table<String, BigDecimal> credits,
      Deadlines<Long> ends,
      Cell<Brittle> brittle,
      Tokens tokens) {}

  sealed interface Request {}

  record SetCredit(String tenant, BigDecimal credit)
      implements Request, Command<Billing, BigDecimal> {
    @Override
    public BigDecimal applyTo(Billing billing, Moment at) {
      return billing.state().credits().replace(tenant, credit); // the earlier credit
    }
  }

  record Fill() implements Request, Command<Billing, Long> {
    @Override
    public Long applyTo(Billing billing, Moment at) {
      State state = billing.state();
      Address old = new Address("Bonn", Optional.empty());
      state
          .accounts()
          .put(
              "acme",
              new Account(
                  new BigDecimal("-2.50"),
                  Long.MAX_VALUE,
                  Instant.EPOCH,
                  new byte[] {1, 2},
                  List.of("a", "b"),
                  Optional.of(new Address("Köln", Optional.of(old))),
                  Optional.of("k")));
      state
          .accounts()
          .put(
              "bare",
              new Account(
                  BigDecimal.ZERO,
                  -1,
                  Instant.EPOCH,
                  new byte[0],
                  List.of(),
                  Optional.empty(),
                  Optional.empty()));
      for (int i = 0; i < TEXTS.size(); i++) {
        state.texts().put(i, TEXTS.get(i));
      }
      for (int i = 0; i < 2500; i++) {
        state.many().put(i, -i);
      }
      state.payments().put(1, new Card("1234", 5));
      state.payments().put(2, new Cash(7));
      state.credits().put("acme", BigDecimal.ONE);
      state.ends().schedule(1L, 4_102_444_800_000L);
      state.ends().schedule(2L, Long.MAX_VALUE);
      state.brittle().set(new Brittle("hunter2"));
      return state.tokens().next(at);
    }
  }

  static final class Billing extends TableMachine<State, Request, Object> {
    Billing() {
      onDue(State::ends, (id, at) -> {});
    }

    @Override
    protected State state() {
      return super.state();
    }
  }

  @BeforeAll
  static void start(@TempDir Path data) throws IOException {
    member = new RowMember<>(new Billing(), data, Map.of("development", true));
    member.replica.client().call(new Fill()).join();
  }

  @AfterAll
  static void stop() {
    member.close();
  }

  /** Returns what follows the byte order mark. */
  private static String csv(String command) {
    StringWriter out = new StringWriter();
    assertThat(member.run(out, (command + " --format csv").split(" ")))
        .as(() -> member.err)
        .isZero();
    assertThat(out.toString()).startsWith("\uFEFF");
    return out.toString().substring(1);
  }

  private static String lines(String... lines) {
    return String.join("\r\n", lines) + "\r\n";
  }

  @Test
  void plainJsonHasExactNumbersAndTheDefaultStays() {
    assertThat(member.paxos("get", "accounts", "acme", "--format=plain"))
        .containsExactly(
            "{'table':'accounts','key':'acme','value':{'credit':-2.50,'large':9223372036854775807,"
                + "'since':'1970-01-01T00:00:00Z','logo':'AQI=','tags':['a','b'],'address':{'city':'Köln',"
                + "'earlier':{'city':'Bonn','earlier':null}},'key':'k'}}");
    assertThat(member.paxos("get", "accounts", "acme").get(0)).contains("{'$decimal':'-2.50'}");
    assertThat(member.paxos("scan", "ends", "--format=PLAIN", "--json"))
        .containsExactly(
            "{'table':'ends','key':1,'value':'2100-01-01T00:00:00Z'}",
            "{'table':'ends','key':2,'value':'parked'}");
    assertThat(member.paxos("get", "tokens", "--format=plain").get(0)).matches(".*'value':\\d+}");
  }

  @Test
  void theColumnsComeFromTheType() {
    String header = "key,credit,large,since,logo,tags,address.city,address.earlier,value.key";
    String bare = "bare,0,-1,1970-01-01T00:00:00Z,\"\",[],,,";

    assertThat(csv("scan accounts"))
        .isEqualTo(
            lines(
                header,
                "acme,-2.50,\"=\"\"9223372036854775807\"\"\",1970-01-01T00:00:00Z,AQI=,\"[\"\"a\"\",\"\"b\"\"]\",Köln,"
                    + "\"{\"\"city\"\":\"\"Bonn\"\",\"\"earlier\"\":null}\",k",
                bare));
    assertThat(csv("get accounts bare")).isEqualTo(lines(header, bare));
    assertThat(csv("scan keys")).isEqualTo(lines("key.tenant,key.id,label,secret"));
    assertThat(csv("scan payments"))
        .isEqualTo(lines("key,value.@class,last,cents", "1,Card,1234,5", "2,Cash,,7"));
    assertThat(csv("get ends 2")).isEqualTo(lines("key,deadline", "2,parked"));
    assertThat(csv("scan tokens")).matches("value\r\n\"=\"\"\\d{16}\"\"\"\r\n");
  }

  @Test
  void noTextBecomesAFormulaOrAnotherCell() {
    assertThat(csv("scan texts"))
        .isEqualTo(
            lines(
                "key,value",
                "0,'=1+1",
                "1,'+1",
                "2,'-1",
                "3,'@a",
                "4,' =1",
                "5,\"'\t1\"",
                "6,''a",
                "7,'\uFF1D1",
                "8,\"a,\"\"b\"\"\r\nc\"",
                "9,\"\"",
                "10,\"a;b\"",
                "11,é=\ud83d\ude00"));
  }

  @Test
  void manyPagesHaveOneHeader() {
    List<String> lines = csv("scan many --reverse").lines().toList();

    assertThat(lines).hasSize(2501).startsWith("key,value", "2499,-2499").endsWith("0,0");
    assertThat(lines.subList(1, lines.size())).allMatch(it -> it.matches("\\d+,-?\\d+"));
  }

  @Test
  void refusesWhatItCannotPrint() throws IOException {
    assertThat(member.failure(64, "scan", "many", "--format=xml")).contains("plain or csv");
    assertThat(member.failure(64, "scan", "many", "--format=csv", "--json"))
        .contains("remove --json");
    assertThat(member.failure(64, "scan", "many", "--format=csv", "--count"))
        .contains("remove --format");
    assertThat(member.failure(64, "get", "keys", "{tenant:acme}")).contains("single quotes");
    assertThat(member.failure(1, "get", "accounts", "x", "--format=csv")).contains("no such row");
    assertThat(member.http("GET /tables/many/rows?format=xml")).startsWith("HTTP/1.1 400");
    assertThat(member.http("GET /tables/many/rows?format=csv", "Accept: text/plain"))
        .contains("Content-Type: text/csv; charset=utf-8");
  }

  @Test
  void aFailingConstructorIsNotQuoted() {
    Brittle.isBroken = true;
    try {
      assertThat(member.failure(75, "get", "brittle", "--format=plain"))
          .contains("leave out the format")
          .doesNotContain("hunter2");
    } finally {
      Brittle.isBroken = false;
    }
  }

  @Test
  void theRequestOfTheManualCorrectsARow() throws IOException {
    String line =
        Pattern.compile("run by: ReportsTest -->\\s*```sh\\s*paxos (.*)")
            .matcher(Files.readString(Path.of("../../docs/operate/data.md")))
            .results()
            .findFirst()
            .orElseThrow()
            .group(1);

    assertThat(member.paxos(line.replace("'", "").split(" "))).containsExactly("'1'");
    assertThat(csv("get credits acme")).isEqualTo(lines("key,value", "acme,12.50"));
  }
}
