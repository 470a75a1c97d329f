"""Collects the repository's Markdown, and all that its links reach, in target/site-pages, from which mdBook builds the site.

Each page and picture keeps its path. Any other file or folder is shown by a page below "sources".
"""

import posixpath
import re
import shutil
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PAGES = ROOT / "target/site-pages"
PACKAGES = ROOT / "target/reports/apidocs/element-list"
CONTENTS = "docs/README.md"
PICTURES = (".gif", ".jpg", ".png", ".svg")
LINK = re.compile(r"\[([^\]]*)\]\(([^)#\s]+)([^)]*)\)")


def main():
    if not PACKAGES.exists():
        sys.exit(f"{PACKAGES.parent} has no Javadoc. Run .ci/build-site.")
    shutil.rmtree(PAGES, ignore_errors=True)
    paths = collect(page.relative_to(ROOT).as_posix() for page in sorted([*ROOT.glob("*.md"), *ROOT.glob("docs/**/*.md")]))

    listed = places_in_contents()
    others = [path for path in paths if path.endswith(".md") and path not in ("README.md", CONTENTS, *listed)]
    problems = [f"{CONTENTS} does not list {path}." for path in others if path.startswith("docs/")]
    problems += [f"{CONTENTS} lists {path}, which does not exist." for path in listed if path not in paths]
    if problems:
        sys.exit("\n".join(problems))

    navigation = sections(listed)
    navigation.setdefault("Reference", {})["javadoc.md"] = "Javadoc"
    navigation["Project"] = {path: title_of(path) for path in others}
    navigation["Project"]["Source files"] = {place_of(path): f"`{path}`" for path in sorted(paths) if place_of(path) != path}
    write("javadoc.md", javadoc_page())
    write("SUMMARY.md", "\n".join(summary(navigation)))


def collect(roots):
    """Writes the given pages and all that their links reach, and returns the paths. A missing target is left to the link checker."""
    paths = list(roots)

    def follow(page, link):
        if link[2].startswith("/"):
            sys.exit(f"{page} has the absolute link {link[2]}. Use a relative one.")
        target = resolve(page, link[2])
        if target.startswith("..") or not (ROOT / target).exists():
            return link[0]
        if target not in paths:
            paths.append(target)
        return f"[{link[1]}]({posixpath.relpath(PAGES / place_of(target), (PAGES / place_of(page)).parent)}{link[3]})"

    # The list grows while it is read.
    for path in paths:
        source = ROOT / path
        heading = f"# `{source.name}`\n\n`{path}`\n\n"
        if path.endswith(PICTURES):
            (PAGES / path).parent.mkdir(parents=True, exist_ok=True)
            shutil.copyfile(source, PAGES / path)
        elif source.is_dir() or path.endswith(".md"):
            text = heading + listing(source) if source.is_dir() else source.read_text("utf-8")
            write(place_of(path), LINK.sub(lambda link: follow(path, link), text))
        else:
            write(place_of(path), f"{heading}``````{source.suffix[1:] or 'text'}\n{source.read_text('utf-8').rstrip()}\n``````")
    return paths


def place_of(path):
    return path if path.endswith((".md", *PICTURES)) else f"sources/{path}.md"


def title_of(path):
    heading = re.search(r"^# (.*)", (ROOT / path).read_text("utf-8"), re.MULTILINE)
    return heading[1] if heading else path


def listing(folder):
    names = sorted(entry.name for entry in folder.iterdir() if entry.name != "target" and entry.name[0] != ".")
    return "\n".join(f"* [`{name}`]({folder.name}/{name})" for name in names)


def javadoc_page():
    """Returns the page that leads to the Javadoc, because the navigation of mdBook can name only Markdown."""
    links = [f"* [`{name}`](javadoc/{name.replace('.', '/')}/package-summary.html)" for name in PACKAGES.read_text("utf-8").split()]
    return "\n".join(["# Javadoc", "", "The [Javadoc](javadoc/index.html) has a search of its own, and covers these packages:", "", *links])


def write(path, text):
    (PAGES / path).parent.mkdir(parents=True, exist_ok=True)
    (PAGES / path).write_text(text + "\n", "utf-8")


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
    return tree


def summary(navigation):
    yield "# Summary\n\n[Home](README.md)"
    yield f"[Contents]({CONTENTS})"
    for name, section in navigation.items():
        yield f"\n# {name}\n"
        yield from entries(section, "")


def entries(section, indent):
    for key, value in section.items():
        if isinstance(value, dict):
            yield f"{indent}- [{key}]()"
            yield from entries(value, indent + "  ")
        else:
            yield f"{indent}- [{value}]({key})"


if __name__ == "__main__":
    main()
