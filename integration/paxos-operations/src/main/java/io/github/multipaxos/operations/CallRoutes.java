package io.github.multipaxos.operations;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.port.Budget;
import io.github.multipaxos.client.port.CallSource;
import io.github.multipaxos.client.port.CallSource.Headers;
import io.github.multipaxos.client.port.CallSource.RequestType;
import io.github.multipaxos.client.port.HttpPort.Callers;
import io.github.multipaxos.client.port.HttpPort.Group;
import io.github.multipaxos.client.port.Problem;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.operations.json.OpenApi;
import io.github.multipaxos.operations.json.PlainJson;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Answers the paths below {@code /requests}, which call the application (rule SV14). No thread of
 * the port waits for an answer.
 */
final class CallRoutes {

  static final String LOGGER = "io.github.multipaxos.operations.calls";

  /** The prefix of a group, its name, and the name of a request. */
  private static final Pattern PATHS = Pattern.compile("(?s)(/groups/([^/]+)|)/requests(?:/(.*))?");

  /** JSON with any parameters (RFC 9110), of which only the charset has a meaning. */
  private static final Pattern JSON =
      Pattern.compile(
          "(?i)application/json(?:[ \t]*+;[ \t]*+(?:charset=(?:utf-?8|\"utf-?8\")"
              + "|(?!charset=)[^\\s;,=\"]++=(?:[^\\s;,\"]++|\"[^\"]*+\"))?)*+");

  /** Ends a request that goes no further. */
  private static final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Problem problem;

    Refusal(Problem problem) {
      super(null, null, false, false);
      this.problem = problem;
    }
  }

  private final Callers callers;
  private final CallThreads threads;
  private final Budget answers;
  private final CallLog log = new CallLog(AsyncLogger.of(LOGGER)::info, System::nanoTime);

  CallRoutes(Callers callers, CallThreads threads, Budget answers) {
    this.callers = callers;
    this.threads = threads;
    this.answers = answers;
  }

  /** Returns whether the whole path of a request is one of these, in whichever group. */
  static boolean serves(@Nullable String path) {
    return path != null && PATHS.matcher(path).matches();
  }

  /** Begins to carry out a request, and answers it later. */
  void handle(Exchange exchange) {
    exchange.setHeader("Cross-Origin-Resource-Policy", "same-origin");
    Problem problem;
    try {
      Matcher path = PATHS.matcher(exchange.path());
      if (!path.matches()) {
        throw new Refusal(
            CallProblems.invalid(
                404,
                "there is no such path; send a call to /requests/NAME, and all else to the status"
                    + " port"));
      }
      String group = Objects.requireNonNullElse(path.group(2), "");
      String name = Objects.requireNonNullElse(path.group(3), "");
      if (name.isEmpty()) {
        checkReader(exchange);
        Collection<RequestType> types = groupOf(group).calls().requests().values();
        exchange.send(exchange.wantsText() ? RequestList.text(types) : RequestList.json(types));
      } else if (name.equals("openapi.json")) {
        checkReader(exchange);
        String document = OpenApi.documentOf(groupOf(group).calls(), path.group(1));
        exchange.send(new HttpAnswer(200, HttpAnswer.JSON, document));
      } else {
        String principal = checkCaller(exchange);
        call(exchange, principal, groupOf(group), name);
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
    }
    var _ = principalOf(exchange);
    if (!exchange.method().equals("GET") && !exchange.method().equals("HEAD")) {
      exchange.setHeader("Allow", "GET, HEAD");
      throw new Refusal(
          CallProblems.invalid(405, "use GET here, and POST /requests/NAME for a call"));
    }
  }

  /**
   * A page of another site could have a browser send a call, with the password that the browser
   * knows. So all that a browser sends is refused, and so is each type of content that a page can
   * send without asking first. Returns the principal.
   */
  private String checkCaller(Exchange exchange) {
    if (exchange.header("Origin") != null || exchange.header("Sec-Fetch-Site") != null) {
      throw new Refusal(
          CallProblems.denied(403, "browsers cannot make calls; use a program, or 'paxos call'"));
    }
    String principal = principalOf(exchange);
    if (!exchange.method().equals("POST")) {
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
    return principal;
  }

  private String principalOf(Exchange exchange) {
    String lack =
        "without a password, this port is served only under the name localhost; set serve.password";
    if (!callers.isUnprotected() || AccessControl.namesLoopback(exchange)) {
      Login login = Login.of(exchange);
      try {
        return callers.principal(login.user, login.password, exchange.certificate());
      } catch (RefusedException e) {
        lack = String.valueOf(e.getMessage());
      }
    }
    exchange.setHeader("WWW-Authenticate", "Basic realm=\"paxos\"");
    throw new Refusal(CallProblems.denied(401, lack));
  }

  private Group groupOf(String name) {
    try {
      return callers.group(name);
    } catch (RefusedException e) {
      throw new Refusal(Problem.refused(404, e.code(), String.valueOf(e.getMessage())));
    }
  }

  private void call(Exchange exchange, String principal, Group group, String name) {
    CallSource source = group.calls();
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
    if (type.isCommand() && answers.used() > answers.limit() / 4 * 3) {
      throw new Refusal(CallProblems.OVERLOADED); // Its result might find no room.
    } else if (type.isCommand() && !threads.beginCommand(exchange)) {
      throw new Refusal(CallProblems.CLOSED);
    }
    AtomicBoolean isLarge = new AtomicBoolean(true); // until the size is known
    var _ =
        type.call(
                request,
                headers,
                typed -> group.authorize(principal, typed),
                bytes -> {
                  isLarge.set(bytes > Exchange.SMALL_BYTES);
                  reserve(exchange, type, bytes);
                },
                task -> (isLarge.get() ? threads.workers : exchange.loop()).execute(task),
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
