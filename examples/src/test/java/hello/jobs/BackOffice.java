package hello.jobs;

import jakarta.enterprise.context.ApplicationScoped;
import java.time.LocalDate;

@ApplicationScoped
public class BackOffice {

  public void deleteOldDrafts() {
    System.out.println("Deleting old drafts");
  }

  /** Can be called again for a day, so it must skip the invoices that exist. */
  public void writeInvoices(LocalDate day) {
    System.out.println("Writing the invoices of " + day);
  }
}
