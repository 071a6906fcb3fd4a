import java.util.SortedMap;

/** A command that changes the jobs. To add one, add a record. */
sealed interface JobCommand {

  /** Applies the command to the priorities by job. Returns whether it changed them. */
  boolean applyTo(SortedMap<String, Integer> jobs);

  record Submit(String job, int priority) implements JobCommand {
    @Override
    public boolean applyTo(SortedMap<String, Integer> jobs) {
      return jobs.putIfAbsent(job, priority) == null;
    }
  }

  record Cancel(String job) implements JobCommand {
    @Override
    public boolean applyTo(SortedMap<String, Integer> jobs) {
      return jobs.remove(job) != null;
    }
  }
}
