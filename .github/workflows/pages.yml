# Serves the stored site. publish.yml starts this on main, after it has added a page or a release.
#
# It is a run of its own because Pages identifies a deployment by its commit. If a tag's run deploys a commit that main has
# deployed already, it reports success and the old files stay.
name: Pages

on:
  workflow_dispatch:

concurrency: pages

permissions:
  contents: read
  pages: write
  id-token: write

jobs:
  deploy:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - uses: actions/checkout@v7
        with:
          ref: refs/site/pages
          persist-credentials: false
      - uses: actions/upload-pages-artifact@v5
        with:
          path: .
      - id: deploy
        uses: actions/deploy-pages@v5
      - name: Check that every release is served
        env:
          SITE: ${{ steps.deploy.outputs.page_url }}
        run: |
          shopt -s nullglob
          for page in [0-9]*/index.html; do
            curl --fail --silent --show-error --location --retry 20 --retry-delay 30 --retry-all-errors \
              --output /dev/null "${SITE%/}/$page"
          done
