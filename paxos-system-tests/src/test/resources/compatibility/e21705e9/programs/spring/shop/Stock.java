package shop;

import io.github.multipaxos.Moment;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.replica.RecordMachine;
import java.util.Map;
import org.springframework.stereotype.Component;

@Component
class Stock extends RecordMachine<Stock.State, Stock.Add, Integer> {
  record State(Map<String, Integer> items) {}
  record Add(String item, int count) {}

  Stock() { super(new State(Map.of())); }

  public String name() { return "stock"; }

  public Integer apply(Add add, Moment at) {
    if (add.count() <= 0) throw new RefusedException("the count must be positive");
    return state().items().merge(add.item(), add.count(), Integer::sum);
  }
}
