"""Search products by their variants, and by codes however they are spaced.

The GIN index goes: under row-level security no query could use it.
"""

from alembic import op

revision = "0095"
down_revision = "0094"

VARIANT_WORDS = """
    UPDATE products p SET variant_words = found.words
    FROM (SELECT tenant_id, product_id, string_agg(DISTINCT words, chr(10)) AS words
          FROM variants,
               LATERAL (SELECT name UNION SELECT value FROM jsonb_each_text(attributes)) t (words)
          WHERE active AND words <> '' GROUP BY 1, 2) found
    WHERE p.tenant_id = found.tenant_id AND p.id = found.product_id
"""
PARTS = (
    ("simple", "name", "A"),
    ("indonesian", "name || ' ' || category", "B"),
    ("simple", "category", "B"),
    ("simple", "replace(variant_words, chr(10), ' ǂ ')", "C"),
    ("indonesian", "description", "D"),
)
SEARCH = " || ".join(
    f"setweight(to_tsvector('{config}', regexp_replace("
    rf"translate({source}, '/._&+-@<>~', '          '), '[0-9]+', ' \& ', 'g')), '{weight}')"
    for config, source, weight in PARTS
)
PREVIOUS_SEARCH = """
    setweight(to_tsvector('simple', translate(name, '/._&+-', '      ')), 'A')
    || setweight(to_tsvector('indonesian',
                             translate(name || ' ' || category, '/._&+-', '      ')), 'B')
    || setweight(to_tsvector('simple', translate(category, '/._&+-', '      ')), 'B')
    || setweight(to_tsvector('indonesian', description), 'D')
"""


def upgrade() -> None:
    op.execute("ALTER TABLE products DROP search, ADD variant_words text NOT NULL DEFAULT ''")
    op.execute(VARIANT_WORDS)
    op.execute(f"ALTER TABLE products ADD search tsvector GENERATED ALWAYS AS ({SEARCH}) STORED")


def downgrade() -> None:
    op.execute("ALTER TABLE products DROP search, DROP variant_words")
    op.execute(
        f"ALTER TABLE products ADD search tsvector GENERATED ALWAYS AS ({PREVIOUS_SEARCH}) STORED"
    )
    op.execute("CREATE INDEX ix_products_search ON products USING gin (search)")
