package io.github.multipaxos.wrapper;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The names of what the clients of a release read (rule RL2). An empty set says nothing.
 *
 * @param results the names of each request's result by the stored name of the request, or under
 *     {@link #ALL_REQUESTS} if the requests share their type of result
 * @param events the names of the events
 */
public record AnswerSchema(Map<String, Set<String>> results, Set<String> events) {

  public static final String ALL_REQUESTS = "";

  public static final AnswerSchema NONE = new AnswerSchema(Map.of(), Set.of());

  /**
   * The names of one answer in two releases.
   *
   * @param subject the words for the answer
   * @param otherwise what to do in place of changing its type
   */
  public record Change(String subject, String otherwise, Set<String> earlier, Set<String> later) {}

  /** Returns the answers of a release whose requests share their type of result. */
  public static AnswerSchema of(Set<String> results, Set<String> events) {
    return new AnswerSchema(Map.of(ALL_REQUESTS, results), events);
  }

  /** Returns the names of a request's result. */
  public Set<String> resultOf(String request) {
    return results.getOrDefault(request, results.getOrDefault(ALL_REQUESTS, Set.of()));
  }

  /** Returns the answers that a later release has too, but with other names. */
  public List<Change> changesIn(AnswerSchema later, Predicate<String> haveBothRequest) {
    Set<String> requests = new TreeSet<>(results.keySet());
    requests.addAll(later.results.keySet());
    List<Change> all = new ArrayList<>();
    for (String request : requests) {
      Set<String> before = resultOf(request);
      Set<String> after = later.resultOf(request);
      if (request.equals(ALL_REQUESTS)) {
        all.add(new Change("the results", "keep the type of the results", before, after));
      } else if (haveBothRequest.test(request)) {
        String otherwise = "keep " + request + " as it was, and add a request with the new result";
        all.add(new Change("the result of " + request, otherwise, before, after));
      }
    }
    all.add(new Change("the events", "keep the type of the events", events, later.events));
    all.removeIf(it -> it.earlier.isEmpty() || it.later.isEmpty() || it.earlier.equals(it.later));
    return all;
  }

  /** A codec of results that knows more than their names. */
  public interface Owner {
    /** Returns the names of the results, and those of the events. */
    AnswerSchema answers();
  }
}
