"""Adds what Maven has built to the site: the Javadoc, the playground and Mermaid."""

import os
import re
from pathlib import Path

from mkdocs.exceptions import PluginError
from mkdocs.structure.files import File

ROOT = Path(__file__).resolve().parents[3]

# Each directory of the site, with the place where Maven builds it and a file that must be there.
PARTS = {
    "api": ("target/site-parts/apidocs", "type-search-index.js"),
    "playground": ("paxos-examples/playground/target/playground", "paxos.js"),
    "assets/mermaid": ("target/site-parts/mermaid", "mermaid.min.js"),
}

# Takes the place of a part that has never been built, so that the links to it still work.
PLACEHOLDER = "<!doctype html><title>Not built</title><p>To build this part, run .ci/site without --pages."

# The pages that get buttons below their first paragraph.
BUTTONS = {
    "index.md": {
        "Tutorial": "use/tutorial.html",
        "Playground": "playground/index.html",
        "Javadoc": "api/index.html",
    },
    "contribute/playground.md": {"Open the playground": "../playground/index.html"},
}


def on_files(files, config):
    for directory, (built, expected) in PARTS.items():
        if not (ROOT / built / expected).is_file():
            if os.environ.get("SITE_PAGES_ONLY") != "true":
                raise PluginError(f"{built}/{expected} is missing; run .ci/site")
            print(f"{directory} is left out; to build it, run .ci/site without --pages")
            files.append(File.generated(config, f"{directory}/index.html", content=PLACEHOLDER))
            continue
        for path in sorted((ROOT / built).rglob("*")):
            name = f"{directory}/{path.relative_to(ROOT / built).as_posix()}"
            # The licences of the Javadoc's scripts are files to keep, and not pages to render.
            name = re.sub(r"\.md$", ".txt", name)
            if path.is_file():
                files.append(File.generated(config, name, abs_src_path=str(path)))

    adapt_javadoc(files)
    playground = files.get_file_from_path("playground/index.html")
    replace_in(playground, f'href="{config.repo_url}"', 'href="../index.html"')


def adapt_javadoc(files):
    for file in files:
        if re.fullmatch(r"api/(.*/)?stylesheet\.css", file.src_uri):
            # The stylesheet imports fonts that the Maven plugin leaves out.
            replace_in(file, "@import url('fonts/dejavu.css');", "")
            file.content_string += files.get_file_from_path("assets/javadoc.css").content_string
    # JDK 17 also links to an anchor that it does not write.
    constants = files.get_file_from_path("api/constant-values.html")
    if constants:
        replace_in(constants, 'href="#io.github"', 'href="#"')


def replace_in(file, old, new):
    file.content_string = file.content_string.replace(old, new)


def on_page_content(html, page, **_):
    buttons = " ".join(
        f'<a class="md-button" href="{address}">{label}</a>'
        for label, address in BUTTONS.get(page.file.src_uri, {}).items()
    )
    return html.replace("</p>", f'</p><p class="buttons">{buttons}</p>', 1) if buttons else html
