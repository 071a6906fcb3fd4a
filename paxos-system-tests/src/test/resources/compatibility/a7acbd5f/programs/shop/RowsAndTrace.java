import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.client.tracing.PaxosTracing;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import io.micrometer.observation.*;
import io.micrometer.observation.transport.*;
import java.io.IOException;
import java.net.*;
import java.nio.charset.StandardCharsets;
import java.util.*;
import java.util.concurrent.*;

/**
 * Deploys a migration on one member, follows it and reads the rows on the status port, and traces
 * the calls of a remote client. Argument: an empty directory.
 */
public class RowsAndTrace {
  static final String PARENT = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";

  private final String status = "127.0.0.1:" + Loopback.freePort();
  private final String clients = "127.0.0.1:" + Loopback.freePort();

  public static void main(String[] args) throws Exception {
    new RowsAndTrace().run(args[0]);
  }

  private void run(String data) throws Exception {
    try (var shop = Replica.start(new Shop(2), member(data))) {
      shop.whenReady().get();
      for (String mail : List.of("ann@example.org", "bob@example.com", "eve@example.org")) {
        shop.propose(new Shop.Register(mail.substring(0, 3), mail)).get();
      }
    }
    Settings ports = Settings.of(Map.of("status.listen", status, "status.rows", true, "serve.listen", clients));
    try (var shop = Replica.start(new Shop(3), ports.or(member(data)))) {
      shop.whenReady().get();
      while (!isReady()) Thread.sleep(20);
      awaitMigration();
      readRows();
      trace(shop);
    }
  }

  private static Settings member(String data) {
    return Settings.of(Map.of("id", 1, "members", Loopback.members(1).toString(), "data", data,
        "upgrade-delay", "100ms", "max-reconnect", "50ms", "operation-timeout", "1m"));
  }

  private boolean isReady() {
    try {
      return get("/ready").status() == 200;
    } catch (IOException stillStarting) {
      return false;
    }
  }

  private void awaitMigration() throws Exception {
    List<String> found = List.of();
    for (int left = 3000; left > 0 && !found.contains("customers 3 finished 3 0"); left--) {
      Thread.sleep(20);
      found = Json.pickEach(get("/status").body(), "/migrations", "/table", "/version", "/state", "/rowsDone", "/rowsLeft");
    }
    Check.equal("whether the migration has finished in " + found, true, found.contains("customers 3 finished 3 0"));
  }

  private void readRows() throws IOException {
    List<String> tables = Json.pickEach(get("/tables").body(), "/tables", "/name", "/rows");
    Check.equal(tables + " has the customers", true, tables.contains("customers 3"));
    Check.equal("a row", List.of("bob bob@example.com 10 example.com"),
        Json.pick(get("/tables/customers/row?key=bob").body(), "/key", "/value/mail", "/value/points", "/value/domain"));
    Check.equal("a missing row", 404, get("/tables/customers/row?key=max").status());

    Page first = get("/tables/customers/rows?limit=2");
    Check.equal("the first page", List.of("ann", "bob"), Json.pick(first.body(), "/key"));
    Page last = get("/tables/customers/rows?limit=2&after=" + URLEncoder.encode(first.next(), StandardCharsets.UTF_8));
    Check.equal("the last page", List.of("eve"), Json.pick(last.body(), "/key"));
    Check.equal("the page after it", null, last.next());

    Check.equal("a range", List.of("bob", "ann"), Json.pick(get("/tables/customers/rows?from=ann&to=eve&reverse=true").body(), "/key"));
    Check.equal("the count in an index", List.of("2"), Json.pick(get("/tables/customers/count?index=domain&prefix=example.org").body(), "/count"));
  }

  private void trace(Replica<Shop.State, Shop.Request, Object> member) throws Exception {
    Tracer ofMember = new Tracer(), ofClient = new Tracer();
    PaxosTracing.bind(member.client(), ofMember.registry);
    Settings settings = Settings.of(Map.of("servers", clients, "client.timeout", "1m", "client.ttl", "5m"));
    try (var shop = RemoteClient.builder(new Shop(3).service()).settings(settings).start()) {
      PaxosTracing.bind(shop, ofClient.registry);
      Observation checkout = Observation.start("checkout", ofClient.registry);
      try (var scope = checkout.openScope()) {
        Check.equal("the stock", 5, shop.call(new Shop.Restock("tea", 5)).get());
        Check.equal("the query", 5, shop.call(new Shop.Stock("tea")).get());
        Check.equal("a refusal", true, shop.call(new Shop.Buy("gin", 1)).handle((receipt, e) -> e != null).get());
      }
    }
    for (String span : List.of("Restock success none", "Stock success none", "Buy refused ABSENT")) {
      ofClient.await("paxos.call " + span + " in checkout");
      ofMember.await("paxos.serve " + span + " in " + PARENT);
    }
  }

  /** Stands in for a tracer. It keeps each span with its tags and its parent. */
  static final class Tracer implements ObservationHandler<Observation.Context> {
    final ObservationRegistry registry = ObservationRegistry.create();
    private final Queue<String> spans = new ConcurrentLinkedQueue<>();

    Tracer() { registry.observationConfig().observationHandler(this); }

    public boolean supportsContext(Observation.Context context) { return context.getName().startsWith("paxos."); }

    public void onStart(Observation.Context context) {
      if (context instanceof SenderContext<?> sender) send(sender);
      context.put("parent", context instanceof ReceiverContext<?> receiver ? "" + receive(receiver)
          : context.getParentObservation() == null ? "nothing" : context.getParentObservation().getContextView().getName());
    }

    public void onStop(Observation.Context it) {
      Object parent = it.get("parent");
      spans.add(it.getName() + " " + it.getContextualName() + " " + it.getLowCardinalityKeyValue("outcome").getValue()
          + " " + it.getLowCardinalityKeyValue("code").getValue() + " in " + parent);
    }

    /** A span may end after its result has arrived. */
    void await(String span) throws InterruptedException {
      for (int left = 3000; left > 0 && !spans.contains(span); left--) Thread.sleep(20);
      Check.equal(spans + " has " + span, true, spans.contains(span));
    }

    private static <C> void send(SenderContext<C> it) { it.getSetter().set(it.getCarrier(), "traceparent", PARENT); }

    private static <C> String receive(ReceiverContext<C> it) { return it.getGetter().get(it.getCarrier(), "traceparent"); }
  }

  record Page(int status, String next, String body) {}

  private Page get(String path) throws IOException {
    var http = (HttpURLConnection) URI.create("http://" + status + path).toURL().openConnection();
    http.setRequestProperty("Accept", "application/json");
    int code = http.getResponseCode();
    try (var body = code == 200 ? http.getInputStream() : http.getErrorStream()) {
      return new Page(code, http.getHeaderField("Paxos-Next"), body == null ? "" : new String(body.readAllBytes(), StandardCharsets.UTF_8));
    } finally {
      http.disconnect();
    }
  }
}
