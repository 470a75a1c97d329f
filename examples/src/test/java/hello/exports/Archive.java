package hello.exports;

import jakarta.enterprise.context.ApplicationScoped;

@ApplicationScoped
public class Archive {

  public int countPages(ExportJob.Request request) {
    return 3;
  }

  public void writePage(ExportJob.Request request, int page, String folder)
      throws InterruptedException {
    System.out.println("Writing page " + page + " to " + folder);
  }
}
