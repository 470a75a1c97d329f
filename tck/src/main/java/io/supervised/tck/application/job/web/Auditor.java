package io.supervised.tck.application.job.web;

import jakarta.annotation.Resource;
import jakarta.ejb.SessionContext;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.transaction.UserTransaction;

/** Has bean-managed transactions. */
@Stateless
@TransactionManagement(TransactionManagementType.BEAN)
@SuppressWarnings("NullAway.Init") // injected
public class Auditor {

  @Resource
  UserTransaction user;

  @Resource
  SessionContext context;

  /** Commits even if the work has failed. */
  public void book(Books.Work work, boolean throughContext) throws Exception {
    UserTransaction transaction = throughContext ? context.getUserTransaction() : user;
    transaction.begin();
    try {
      work.run();
    } finally {
      transaction.commit();
    }
  }
}
