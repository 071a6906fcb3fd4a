package io.github.multipaxos.client.tracing;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.observation.transport.SenderContext;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Stands in for a tracer. It keeps the observations, and gives each sender the same headers. */
public final class Recorder implements ObservationHandler<Observation.Context> {

  public static final String PARENT = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
  public static final String STATE = "congo=t61rcWkgMzE";

  public final ObservationRegistry registry = ObservationRegistry.create();
  public final List<Observation.Context> stopped = new CopyOnWriteArrayList<>();

  /** The traceparent, tracestate and baggage that each receiver has found. */
  public final List<String> received = new CopyOnWriteArrayList<>();

  /** Is told the name of each method that Micrometer calls, and may throw. */
  public volatile Consumer<String> onStep = step -> {};

  public Recorder() {
    registry.observationConfig().observationHandler(this);
  }

  /** Returns the observations that have ended, each as its name, its span's name and its tags. */
  public List<String> spans() {
    return stopped.stream()
        .map(it -> it.getName() + " " + it.getContextualName() + " " + tagsOf(it))
        .toList();
  }

  private static List<String> tagsOf(Observation.Context context) {
    return context.getAllKeyValues().stream().map(it -> it.getKey() + "=" + it.getValue()).toList();
  }

  @Override
  public boolean supportsContext(Observation.Context context) {
    onStep.accept("supports");
    return true;
  }

  @Override
  public void onStart(Observation.Context context) {
    if (context instanceof SenderContext<?> sender) {
      write(sender);
    } else if (context instanceof ReceiverContext<?> receiver) {
      read(receiver);
    }
    onStep.accept("start");
  }

  private static <C> void write(SenderContext<C> sender) {
    sender.getSetter().set(sender.getCarrier(), "traceparent", PARENT);
    sender.getSetter().set(sender.getCarrier(), "tracestate", STATE);
    sender.getSetter().set(sender.getCarrier(), "baggage", "user=ann");
  }

  private <C> void read(ReceiverContext<C> receiver) {
    received.add(
        receiver.getGetter().get(receiver.getCarrier(), "traceparent")
            + " "
            + receiver.getGetter().get(receiver.getCarrier(), "tracestate")
            + " "
            + receiver.getGetter().get(receiver.getCarrier(), "baggage"));
  }

  @Override
  public void onScopeOpened(Observation.Context context) {
    onStep.accept("open");
  }

  @Override
  public void onScopeClosed(Observation.Context context) {
    onStep.accept("close");
  }

  @Override
  public void onError(Observation.Context context) {
    onStep.accept("error");
  }

  @Override
  public void onStop(Observation.Context context) {
    stopped.add(context);
    onStep.accept("stop");
  }
}
