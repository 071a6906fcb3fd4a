package io.github.multipaxos.operations;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.port.CallSource;
import io.github.multipaxos.client.port.CallSource.Headers;
import io.github.multipaxos.client.port.CallSource.RequestType;
import io.github.multipaxos.client.port.Problem;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.operations.json.PlainJson;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Answers the paths below {@code /requests}, which call the application (rule SV14). No thread of
 * the port waits for an answer.
 */
final class CallRoutes {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.operations.calls");
  private static final String LIST = "/requests";
  private static final Pattern PATHS = Pattern.compile("(?s)(/groups/[^/]+)?/requests(/.*)?");

  /** JSON with any parameters (RFC 9110), of which only the charset has a meaning. */
  private static final Pattern JSON =
      Pattern.compile(
          "(?i)application/json(?:[ \t]*+;[ \t]*+(?:charset=(?:utf-?8|\"utf-?8\")"
              + "|(?!charset=)[^\\s;,=\"]++=(?:[^\\s;,\"]++|\"[^\"]*+\"))?)*+");

  /** Ends a request that goes no further. */
  static final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Problem problem;

    Refusal(Problem problem) {
      super(null, null, false, false);
      this.problem = problem;
    }
  }

  private final AccessControl access;
  private final CallThreads threads;
  private final CallLog log = new CallLog(LOG::info, System::nanoTime);
  private volatile boolean isOn;

  CallRoutes(AccessControl access, CallThreads threads) {
    this.access = access;
    this.threads = threads;
  }

  void switchOn() {
    isOn = true;
  }

  boolean isOn() {
    return isOn;
  }

  /** Returns whether the whole path of a request is one of these, in whichever group. */
  static boolean serves(@Nullable String path) {
    return path != null && PATHS.matcher(path).matches();
  }

  /** Begins to carry out a request, and answers it later. */
  void handle(Exchange exchange, Routes root) {
    exchange.setHeader("Cross-Origin-Resource-Policy", "same-origin");
    Problem problem;
    try {
      Target target = Target.of(root, exchange.path());
      String name = target.path().substring(Math.min(target.path().length(), LIST.length() + 1));
      if (name.isEmpty()) {
        checkReader(exchange);
        Collection<RequestType> types = sourceOf(root, target).requests().values();
        exchange.send(exchange.wantsText() ? RequestList.text(types) : RequestList.json(types));
      } else if (name.equals(OpenApiDocument.NAME)) {
        checkReader(exchange);
        String path = exchange.path();
        String prefix = path.substring(0, path.length() - target.path().length());
        exchange.send(OpenApiDocument.of(sourceOf(root, target), prefix));
      } else {
        checkCaller(exchange);
        call(exchange, sourceOf(root, target), name);
      }
      return;
    } catch (Refusal e) {
      problem = e.problem;
    } catch (RuntimeException e) {
      problem = CallProblems.unexpected(e, /* mayBeApplied= */ false);
    }
    log.note(CallLog.UNKNOWN, CallLog.UNKNOWN, problem.status(), exchange.client());
    CallProblems.send(exchange, problem);
  }

  private void checkReader(Exchange exchange) {
    if (exchange.isFromAnotherSite()) {
      throw new Refusal(CallProblems.denied(403, "another site cannot ask for the requests"));
    } else if (!access.mayRead(exchange)) {
      throw unauthorized(exchange);
    } else if (!exchange.method().equals("GET") && !exchange.method().equals("HEAD")) {
      exchange.setHeader("Allow", "GET, HEAD");
      throw new Refusal(
          CallProblems.invalid(405, "use GET here, and POST /requests/NAME for a call"));
    }
  }

  /**
   * A page of another site could have a browser send a call, with the password that the browser
   * knows. So all that a browser sends is refused, and so is each type of content that a page can
   * send without asking first.
   */
  private void checkCaller(Exchange exchange) {
    if (exchange.header("Origin") != null || exchange.header("Sec-Fetch-Site") != null) {
      throw new Refusal(
          CallProblems.denied(403, "browsers cannot make calls; use a program, or 'paxos call'"));
    } else if (!access.isAllowed(exchange)) {
      throw unauthorized(exchange);
    } else if (!exchange.method().equals("POST")) {
      exchange.setHeader("Allow", "POST");
      throw new Refusal(CallProblems.invalid(405, "use POST for a call, also for a query"));
    }
    String type = exchange.header("Content-Type");
    if (type == null ? exchange.content().length > 0 : !JSON.matcher(type).matches()) {
      throw new Refusal(
          CallProblems.invalid(
              415, "the content type must be application/json, in UTF-8, as curl --json sends it"));
    } else if (!exchange.headers("Content-Encoding").stream()
        .allMatch("identity"::equalsIgnoreCase)) {
      throw new Refusal(
          CallProblems.invalid(
              415, "a call cannot be compressed; send it without Content-Encoding"));
    } else if (!exchange.rawQuery().isEmpty()) {
      throw new Refusal(
          CallProblems.invalid(
              400,
              "a call has no parameters; send the request as JSON, and a key in the header "
                  + CallHeaders.KEY));
    }
  }

  private Refusal unauthorized(Exchange exchange) {
    int status = access.refusalStatus(exchange);
    if (status == 401) {
      exchange.setHeader("WWW-Authenticate", "Basic realm=\"paxos\"");
    }
    return new Refusal(CallProblems.denied(status, access.requirement(exchange)));
  }

  /** A member that starts may yet get the group or the setting, so its caller should try again. */
  private CallSource sourceOf(Routes root, Target target) {
    boolean isStarting = root.isStarting(); // first, because the start may end at any time
    try {
      if (!isOn) {
        throw new Refusal(
            CallProblems.denied(
                403,
                "this member takes no calls over HTTP; start it with the setting status.calls=true,"
                    + " or call allowCalls() on an OperationsServer that your code starts"));
      }
      return target.routes().orElseThrow(() -> new Refusal(noGroup(target))).calls();
    } catch (Refusal e) {
      throw isStarting ? new Refusal(CallProblems.STARTING) : e;
    }
  }

  /** A group that this host knows but does not run, as during its stop, may run elsewhere. */
  private static Problem noGroup(Target target) {
    int status = target.problem().equals(GroupsReport.UNSTARTED) ? 503 : 404;
    return Problem.refused(status, "NO_GROUP", target.problem());
  }

  private void call(Exchange exchange, CallSource source, String name) {
    RequestType type = source.requests().get(name);
    if (type == null) {
      throw new Refusal(
          CallProblems.invalid(
              404, "this service has no such request; /requests and 'paxos requests' list them"));
    }
    Headers headers;
    Object request;
    try {
      headers = CallHeaders.of(exchange);
      request = exchange.content().length == 0 ? Map.of() : PlainJson.read(exchange.content());
    } catch (IllegalArgumentException e) {
      fail(exchange, source, type, CallProblems.invalid(400, String.valueOf(e.getMessage())));
      return;
    }
    if (type.isCommand() && threads.answers.used() > threads.answers.limit() / 4 * 3) {
      throw new Refusal(CallProblems.OVERLOADED); // Its result might find no room.
    } else if (type.isCommand() && !threads.beginCommand(exchange)) {
      throw new Refusal(CallProblems.CLOSED);
    }
    var _ =
        type.call(
                request,
                headers,
                bytes -> reserve(exchange, type, bytes),
                threads.workers,
                PlainJson::write)
            .thenAccept(
                json -> {
                  var answer = new HttpAnswer(200, HttpAnswer.JSON, json + "\n");
                  reserve(exchange, type, answer.body().length);
                  log.note(source.group(), type.name(), 200, exchange.client());
                  exchange.send(answer);
                })
            .whenComplete(
                (sent, failure) -> {
                  if (failure != null) {
                    fail(exchange, source, type, problemOf(source, type, failure));
                  }
                });
  }

  private static void reserve(Exchange exchange, RequestType type, int bytes) {
    if (!exchange.reserve(bytes, type.isCommand())) {
      String message = "too many large answers wait for their clients";
      throw type.isCommand()
          ? new OutcomeUnknownException(ErrorCodes.RESULT_LOST, message)
          : new RejectedException(ErrorCodes.OVERLOADED, message);
    }
  }

  private static Problem problemOf(CallSource source, RequestType type, Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException
            ? Objects.requireNonNullElse(failure.getCause(), failure)
            : failure;
    return source
        .problemOf(cause)
        .orElseGet(() -> CallProblems.unexpected(cause, type.isCommand()));
  }

  private void fail(Exchange exchange, CallSource source, RequestType type, Problem problem) {
    log.note(source.group(), type.name(), problem.status(), exchange.client());
    CallProblems.send(exchange, problem);
  }
}
