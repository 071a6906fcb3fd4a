package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/** Compares what the nodes of a cluster have applied. */
final class Journals {

  private Journals() {}

  /**
   * Waits until every running node has applied everything that anybody has been told is done, and
   * demands that all have applied the same commands at the same moments, each once. Returns the
   * commands.
   */
  static List<String> stabilize(Cluster<Journal> cluster) {
    List<TestMember<Journal>> testMembers = cluster.running();
    String last = testMembers.get(0).write();
    testMembers.forEach(testMember -> testMember.machine().await(last));
    List<Journal.Entry> first = through(last, testMembers.get(0));

    for (TestMember<Journal> testMember : testMembers) {
      assertThat(through(last, testMember))
          .as("journal of node " + testMember.id())
          .isEqualTo(first);
    }
    List<String> commands = first.stream().map(Journal.Entry::command).toList();
    assertThat(commands).doesNotHaveDuplicates();
    return commands;
  }

  private static List<Journal.Entry> through(String last, TestMember<Journal> testMember) {
    List<Journal.Entry> entries = testMember.machine().entries();
    for (int i = 0; i < entries.size(); i++) {
      if (entries.get(i).command().equals(last)) {
        return entries.subList(0, i + 1);
      }
    }
    throw new AssertionError("node " + testMember.id() + " has not applied " + last);
  }
}
