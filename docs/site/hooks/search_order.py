"""Makes the search list the pages about tasks before the pages that only mention the same words."""

# By the beginning of a page's name. All other pages have the weight 1.
WEIGHTS = {"use/": 2, "operate/": 2, "internals/": 0.6, "contribute/": 0.6, "adr/": 0.3, "changelog.md": 0.3}


def on_page_markdown(markdown, page, **_):
    for beginning, weight in WEIGHTS.items():
        if page.file.src_uri.startswith(beginning):
            page.meta["search"] = {"boost": weight}
    return markdown
