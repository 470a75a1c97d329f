// mdBook separates words only at spaces and hyphens, so it would not find "submit" in "jobs.submit(mail)".
// This script therefore indexes the texts again when the search opens, and ranks the pages for users first.
(() => {
  const FOR_CONTRIBUTORS = /^(docs\/internals\/|CHANGELOG|CONTRIBUTING)/;

  // A dot separates words too, except within a configuration key.
  elasticlunr.tokenizer.setSeperator(/[\s\-,:;!=@[\]()<>{}"`/]+|\.(?!\w)|(?<!supervised[\w.-]*)\./);

  elasticlunr.Index.load = ({fields, documentStore}) => {
    const index = elasticlunr();
    fields.forEach(field => index.addField(field));
    Object.values(documentStore.docs).forEach(section => index.addDoc(section));

    const search = index.search.bind(index);
    const rank = hit => hit.score * (FOR_CONTRIBUTORS.test(window.search.doc_urls[hit.ref]) ? 0.3 : 1);
    index.search = (query, options) => search(query, options).sort((first, second) => rank(second) - rank(first));
    return index;
  };
})();
