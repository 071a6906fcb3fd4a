"""Makes Python-Markdown read a page as GitHub does, where the two differ."""

import re
from collections import Counter

from markdown import Extension
from markdown.preprocessors import Preprocessor

COMMENT = re.compile(r"\s*<!--.*-->\s*")
ITEM = re.compile(r"( *)([*+-]|\d+\.) ")


class Anchors:
    """Gives the headings of one page the anchors that GitHub gives them."""

    def __init__(self):
        self.seen = Counter()

    def __call__(self, heading, _separator):
        anchor = re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-")
        earlier = self.seen[anchor]
        self.seen[anchor] += 1
        return f"{anchor}-{earlier}" if earlier else anchor


class Lines(Preprocessor):
    """Adapts the lines outside of fences."""

    def run(self, lines):
        adapted = []
        block_indent = 0
        for line in lines:
            # A comment would become a paragraph of its own, or end a list.
            if COMMENT.fullmatch(line):
                line = ""
            # Python-Markdown takes an item for text if it directly follows a nested block.
            item = ITEM.match(line)
            if item and adapted and adapted[-1].strip() and len(item[1]) < block_indent:
                adapted.append("")
            if not adapted or not adapted[-1].strip():
                block_indent = len(line) - len(line.lstrip())
            adapted.append(line)
        return adapted


class GitHubMarkdown(Extension):
    def extendMarkdown(self, md):
        # This runs after the fences are set aside (25), and before HTML is (20).
        md.preprocessors.register(Lines(md), "github_lines", 22)


def on_config(config):
    config.markdown_extensions.append(GitHubMarkdown())


def on_page_markdown(markdown, config, **_):
    config.mdx_configs["toc"]["slugify"] = Anchors()
    return markdown


def on_page_content(html, **_):
    """In a table, GitHub drops the backslash before a bar also from code."""
    return re.sub(r"(?s)<table>.*?</table>", lambda table: table[0].replace("\\|", "|"), html)
