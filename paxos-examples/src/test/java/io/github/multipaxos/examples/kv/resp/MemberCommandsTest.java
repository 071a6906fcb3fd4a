package io.github.multipaxos.examples.kv.resp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the commands {@code MEMBERS} and {@code MEMBER}. */
class MemberCommandsTest {

  @RegisterExtension private final StoreServer server = new StoreServer();
  private final FakeStore store = server.store;

  private String ask(String request) throws IOException {
    return server.ask(request);
  }

  @Test
  void listsTheMembers() throws IOException {
    assertThat(ask("MEMBERS"))
        .isEqualTo(
            """
            epoch:0\r
            level:1\r
            id=1 address=a:1 kind=voter connected=no\r
            id=2 address=b:2 kind=voter connected=yes\r
            id=3 address=c:3 kind=voter connected=no behind=17\r
            """);
  }

  @ParameterizedTest
  @CsvSource({
    "MEMBER ADD 4 d:4, '1=voter, 2=voter, 3=voter, 4=voter'",
    "MEMBER REPLACE 3 4 d:4, '1=voter, 2=voter, 4=voter'",
    "member remove 3 learner 4 d:4, '1=voter, 2=voter, 4=learner'",
    "MEMBER LEARNER 3 c:3, '1=voter, 2=voter, 3=learner'",
    "MEMBER REMOVE 3 WITNESS 4 d:4, '1=voter, 2=voter, 4=witness'",
    "MEMBER UPGRADE, '1=voter, 2=voter, 3=voter'",
  })
  void makesOneChangeOfAllEdits(String request, String members) throws IOException {
    assertThat(ask(request)).isEqualTo("+OK");

    assertThat(store.wantedMembers()).isEqualTo(members);
  }

  /** This is node 2, and it reaches neither node 1 nor node 3. */
  @ParameterizedTest
  @CsvSource({
    "MEMBER DRYRUN REPLACE 3 4 d:4, '[1, 2, 4]', [1], 0",
    "MEMBER DRYRUN ADD 4 d:4 ADD 5 e:5, '[1, 2, 3, 4, 5]', '[1, 3]', 0",
    "MEMBER DRYRUN REMOVE 2, '[1, 3]', '[1, 3]', -1",
    "MEMBER DRYRUN REMOVE 1 REPLACE 3 4 d:4 ADD 5 e:5, '[2, 4, 5]', [], 1",
  })
  void saysHowManyFailuresTheNextMembersWouldSurvive(
      String request, String voters, String unreachable, int failures) throws IOException {
    assertThat(ask(request))
        .isEqualTo(
            "voters:%s\r\nlearners:[]\r\nunreachable:%s\r\nspare_failures:%s\r\n",
            voters, unreachable, failures);
    assertThat(store.wantedMembers()).as("unchanged").isEqualTo("1=voter, 2=voter, 3=voter");
  }

  @Test
  void setsVotesAndQuorums() throws IOException {
    assertThat(ask("MEMBER VOTES 2 3 QUORUMS 4 2")).isEqualTo("+OK");
    assertThat(ask("MEMBER QUORUMS 1 2")).startsWith("-").contains("quorums must intersect");
  }

  @ParameterizedTest
  @CsvSource({
    "MEMBER, wrong number of arguments",
    "MEMBER REMOVE 3 ADD 4, HOST:PORT is missing",
    "MEMBER DANCE 3, '''dance'' is no edit; use add ID HOST:PORT'",
    "MEMBER REMOVE x, is not a node id",
    "MEMBER REMOVE 0, a node id must be at least 1",
    "MEMBER ADD 4 nowhere, write HOST:PORT",
    "MEMBER QUORUMS 0 3, a quorum must be at least 1",
    "MEMBER VOTES 9 2, node 9 would not be a voter",
    "MEMBER REMOVE 9, node 9 is not a member",
    "MEMBER DRYRUN REMOVE 9, node 9 is not a member",
  })
  void rejectsInvalidRequests(String request, String message) throws IOException {
    assertThat(ask(request)).startsWith("-").contains(message);
  }
}
