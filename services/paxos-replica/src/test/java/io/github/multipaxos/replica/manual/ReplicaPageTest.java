package io.github.multipaxos.replica.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.replica.TestCluster;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.index.Index;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs the indexes of docs/use/replica.md. */
class ReplicaPageTest {

  static class Customers extends TableMachine<Customers.State, Customers.Customer, Long> {
    record Customer(String mail, String city) {}

    record State(Table<Long, Customer> customers, Tokens ids) {}

    static final Index<Customer, String> CITY = Index.of("city", String.class, Customer::city);
    static final Index<Customer, String> MAIL =
        Index.of("mail", String.class, Customer::mail).unique();

    Customers() {
      declareIndex(State::customers, CITY);
      declareIndex(State::customers, MAIL);
    }

    @Override
    public Long apply(Customer customer, Moment at) {
      long id = state().ids().next(at);
      state().customers().put(id, customer);
      return id;
    }

    static List<Customer> firstTenIn(String city, State state) {
      return state.customers().by(CITY, city).values().stream().limit(10).toList();
    }
  }

  @Test
  void findsCustomersByTheirCityAndRefusesATakenAddress() {
    try (var cluster = TestCluster.start(Customers::new)) {
      var ann = new Customers.Customer("ann@example.org", "Oslo");
      cluster.propose(ann).join();
      cluster.propose(new Customers.Customer("bob@example.org", "Rome")).join();

      assertThatThrownBy(cluster.propose(ann)::join).hasMessageContaining("the index 'mail'");
      assertThat(cluster.read(it -> Customers.firstTenIn("Oslo", it)).join()).containsExactly(ann);
    }
  }
}
