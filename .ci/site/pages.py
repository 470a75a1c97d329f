"""MkDocs hooks that make a site of the repository's Markdown, in which each file keeps its path."""

import posixpath
import re
import string
from collections import Counter
from pathlib import Path

from markdown import Extension
from mkdocs.exceptions import PluginError
from mkdocs.structure.files import File, InclusionLevel

ROOT = Path(__file__).resolve().parents[2]
CONTENTS = "docs/README.md"
JAVADOC = ROOT / "target/reports/apidocs"
PICTURES = {".gif", ".jpg", ".png", ".svg"}
LINK = re.compile(r"\[([^\]]*)\]\(([^)#\s]+)[^)]*\)")

# How often each anchor has occurred on the current page
anchors = Counter()


class SourcePage(File):
    """Shows a source file or a folder. It has the path of its subject, so MkDocs resolves the links to it."""

    def __init__(self, path, config):
        super().__init__(path, None, config.site_dir, False, dest_uri=f"{path}.html", inclusion=InclusionLevel.NOT_IN_NAV)
        source = ROOT / path
        if source.is_dir():
            names = sorted(entry.name for entry in source.iterdir() if entry.name != "target" and entry.name[0] != ".")
            body = "\n".join(f"* [`{name}`]({source.name}/{name})" for name in names)
        else:
            body = f"``````{source.suffix[1:] or 'text'}\n{source.read_text('utf-8').rstrip()}\n``````"
        self.content_string = f"---\nsearch: {{exclude: true}}\n---\n# {source.name}\n\n`{path}`\n\n{body}\n"

    def is_documentation_page(self):
        return True


class JavadocFile(File):
    """Is copied unchanged, even if it is Markdown, as the licences of Javadoc's scripts are."""

    def __init__(self, source, config):
        super().__init__(f"javadoc/{source.relative_to(JAVADOC).as_posix()}", None, config.site_dir, False)
        self.abs_src_path = str(source)

    def is_documentation_page(self):
        return False


class PunctuationEscapes(Extension):
    """Lets a backslash escape each punctuation mark, as in CommonMark."""

    def extendMarkdown(self, md):
        md.ESCAPED_CHARS = list(string.punctuation)


def on_config(config):
    config.markdown_extensions.append(PunctuationEscapes())
    config.mdx_configs["toc"]["slugify"] = anchor
    # This page would need the address of the site.
    config.theme.static_templates.discard("404.html")


def on_files(files, config):
    pages = [page.relative_to(ROOT).as_posix() for page in sorted([*ROOT.glob("*.md"), *ROOT.glob("docs/**/*.md")])]
    add_with_targets(pages, files, config)
    add_javadoc(files, config)

    listed = places_in_contents()
    # A page below docs gets no place here, so that MkDocs reports it if the contents omit it.
    others = [
        page.src_uri
        for page in files.documentation_pages()
        if page.src_uri.endswith(".md") and page.src_uri not in ("README.md", *listed) and not page.src_uri.startswith("docs/")
    ]
    config.nav = [
        {"Home": "README.md"},
        {"Contents": CONTENTS},
        *sections(listed),
        {"Javadoc": "javadoc/index.html"},
        {"Project": others},
    ]


def on_page_markdown(markdown, page, **_):
    anchors.clear()
    # The search puts the pages for users first.
    if page.file.src_uri.startswith(("docs/internals/", "CHANGELOG.md", "CONTRIBUTING.md")):
        page.meta["search"] = {"boost": 0.3}


def anchor(heading, _separator):
    """Returns the anchor that a repository host gives a heading."""
    name = re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-")
    anchors[name] += 1
    return name if anchors[name] == 1 else f"{name}-{anchors[name] - 1}"


def add_with_targets(paths, files, config):
    """Adds the given files and all that their links reach. MkDocs reports a target that is missing."""
    pending = list(paths)
    while pending:
        path = pending.pop(0)
        source = ROOT / path
        if path in files.src_uris or path.startswith(("..", "/")) or not source.exists():
            continue
        if source.suffix == ".md" or source.suffix in PICTURES:
            file = File(path, str(ROOT), config.site_dir, False)
        else:
            file = SourcePage(path, config)
        files.append(file)
        if file.is_documentation_page():
            pending += [resolve(path, link[2]) for link in LINK.finditer(file.content_string)]


def add_javadoc(files, config):
    if not (JAVADOC / "index.html").exists():
        raise PluginError(f"{JAVADOC} has no Javadoc. Run .ci/build-site.")
    for source in JAVADOC.rglob("*"):
        if source.is_file():
            files.append(JavadocFile(source, config))


def resolve(page, target):
    return posixpath.normpath(posixpath.join(posixpath.dirname(page), target))


def places_in_contents():
    """Maps each page that the contents name to its headings there and its title, in the order of the contents.

    A page that is named several times belongs to the first bullet that begins with it, or else to its first link.
    """
    places, in_bullet, headings = {}, set(), ()
    for line in (ROOT / CONTENTS).read_text("utf-8").splitlines():
        if heading := re.match(r"(#{2,}) (.*)", line):
            headings = (*headings[: len(heading[1]) - 2], heading[2])
        for link in LINK.finditer(line):
            path = resolve(CONTENTS, link[2])
            if not headings or not path.endswith(".md") or ":" in path or path == "README.md" or path in in_bullet:
                continue
            if line[: link.start()].strip() == "*":
                in_bullet.add(path)
                places.pop(path, None)
            title = link[1].replace("`", "")
            places.setdefault(path, (headings, title[:1].upper() + title[1:]))
    return places


def sections(places):
    """Returns the navigation. A folder such as docs/internals/design becomes a subsection, unless it has a heading."""
    tree = {}
    for path, (headings, title) in places.items():
        subfolders = [folder.capitalize() for folder in path.split("/")[2:-1]] if path.startswith("docs/") else []
        section = tree
        for name in [*headings, *subfolders[len(headings) - 1 :]]:
            section = section.setdefault(name, {})
        section[path] = title
    return entries(tree)


def entries(section):
    return [{key: entries(value)} if isinstance(value, dict) else {value: key} for key, value in section.items()]
