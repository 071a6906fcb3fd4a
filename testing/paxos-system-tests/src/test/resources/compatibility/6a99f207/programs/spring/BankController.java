import io.github.multipaxos.replica.Replica;
import java.util.concurrent.CompletableFuture;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@RestController
class BankController {
  private final Replica<Bank.State, Bank.Request, Object> bank;

  BankController(Replica<Bank.State, Bank.Request, Object> bank) {
    this.bank = bank;
  }

  @PostMapping("/accounts/{name}/deposits")
  CompletableFuture<Long> deposit(@PathVariable String name, @RequestParam int amount) {
    return bank.client().call(new Bank.Deposit(name, amount));
  }

  @GetMapping("/accounts/{name}")
  CompletableFuture<Long> balance(@PathVariable String name) {
    return bank.client().call(new Bank.Balance(name));
  }
}
