package io.github.multipaxos.parity;

import jakarta.persistence.LockModeType;
import java.util.stream.Stream;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;

interface Invoices extends JpaRepository<Invoice, Long> {

  Stream<Invoice> findByPaid(boolean paid);

  @Lock(LockModeType.PESSIMISTIC_WRITE)
  Invoice findLockedById(long id);

  @Modifying
  @Query("update Invoice set paid = true")
  int payAll();
}
