package io.github.multipaxos.host.inquiry;

import io.github.multipaxos.host.report.Report;
import io.github.multipaxos.host.report.Report.Entry;
import io.github.multipaxos.host.rules.Answers;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The questions of one round of {@link Inquiries}, and its answers. */
final class Round {

  /**
   * What the host had said and heard about a group when the round began.
   *
   * @param keeper the one that has asked; empty for a group that is not started
   */
  record Subject(Optional<GroupKeeper> keeper, Entry own, SortedMap<Integer, Entry> callers) {}

  final SortedMap<Integer, String> addresses = new TreeMap<>();
  final SortedMap<Integer, SortedMap<String, Entry>> questions = new TreeMap<>();
  final SortedMap<String, Subject> subjects = new TreeMap<>();
  final SortedMap<Integer, Report> answers = new TreeMap<>();
  final SortedMap<Integer, String> silent = new TreeMap<>();

  SortedMap<String, Entry> questionTo(int host, String address) {
    addresses.putIfAbsent(host, address);
    return questions.computeIfAbsent(host, it -> new TreeMap<>());
  }

  Answers about(String group, Subject subject, int self) {
    SortedMap<Integer, Entry> others = new TreeMap<>();
    answers.forEach(
        (host, it) ->
            Optional.ofNullable(it.entries().get(group)).ifPresent(e -> others.put(host, e)));
    return new Answers(self, subject.own(), others, subject.callers(), silent);
  }
}
