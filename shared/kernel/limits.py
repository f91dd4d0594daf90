"""The maximum size of each input, read by the domain, REST, forms, tools and templates.

A singular name counts characters and a plural one entries. A limit that REST has published may
grow but never shrink. Lowering one that the domain checks can make stored values unreadable.
"""

# Kinds of text that many features share
NAME = 200  # of a shop, a product or a customer; the default for one line
PARAGRAPH = 4000  # a description, a staff note or a quick reply; the default for several lines
MESSAGE = 4096
CAPTION = 1024
REASON = 200  # why staff changed a price or a payment, or the AI handed a chat over
SEARCH = 100
CURSOR = 500
HEADER = 100
PHONE = 40
EMAIL = 254
ADDRESS = 500
URL = 2000
BASE_URL = 500
SECRET = 500
FEED_TOKEN = 4_000  # Moota's is a JWT of over 1,000 characters
PROVIDER_ID = 100
CHAT_ADDRESSES = 2  # with and without the phone number
CHAT_ID = 150
MESSAGE_ID = 256
FILE_NAME = 255
IMAGE_PATH = 300
AMOUNT = 30  # as typed, such as "Rp25.000" or "10%"
PERCENTAGE = 10
RAW_TEXT = 10_000  # a draft, a cell or a typed list, before its own limit applies
BULK_ITEMS = 1000

# Shops
SLUG = 63  # also a CHECK constraint
CURRENCY = 3
LANGUAGE = 2
LANGUAGE_TAG = 20
TIMEZONE = 64
SHOP_ABOUT = 2000
PROFILE_LINE = 500  # the address, the opening hours, a policy or a link
SHOP_POLICIES = 30
SHOP_LINKS = 20
PERSONA = 1000
INSTRUCTION = 200
INSTRUCTIONS = 20
HAND_OVER_RULE = 200
HAND_OVER_RULES = 20
HAND_OVER_WORD = 50
HAND_OVER_WORDS = 50
AWAY_MESSAGE = 1000
WEEKDAYS = 7
SHIFTS = 6
HOLIDAYS = 400

# Members and access
MEMBER_NAME = 80
TEAM = 80
PASSWORD = 200
PASSWORD_ATTEMPT = 1000
SIGN_IN_CODE = 50
TOKEN = 200
PASSKEY_ID = 2000
PASSKEY_TYPE = 40
API_KEY_NAME = 80
SCOPES = 50
IDEMPOTENCY_KEY = 200
ALERT_KINDS = 50
DEVICE_NAME = 80
PUSH_KEY = 200
PUSH_SECRET = 100

# Catalogue
CATEGORY = 100
SKU = 64
VARIANT_NAME = 100
PACK_COUNT = 1_000_000
"""The steps of its base that one pack holds."""
UNIT_NAME = 20
QUANTITY = 100_000
VARIANT_CHANGES = 500
ATTRIBUTE_NAME = 50
ATTRIBUTE_VALUE = 200
ATTRIBUTES = 20
OPTION_NAME = 50
OPTION_COUNT = 99
PRICE_LIST_NAME = 50
PRODUCT_QUERY = 200
SYNONYM = 60
SYNONYMS = 20
STOCK_NOTE = 200
FIRST_PRODUCTS = 48  # that the owner puts at the top of the public catalogue
RECEIVED_ITEMS = 200
DIRECTION_WORDS = 30  # in a statement's type column
IMPORT_COLUMNS = 100
LIST_TEXT = 150_000  # of a price list that is pasted, or that a model reads
LIST_LINES = 3000
LIST_IMAGES = 10
JOB_MESSAGES = 2000
JOB_TEXT = 1_000_000
"""The characters of all messages of a job, without its files."""
JOB_FILES = 10
JOB_FILE_BYTES = 10_000_000
JOB_TOOLS = 128
JOB_DESCRIPTION = 10_000
"""Of a tool or a schema."""
JOB_STOP_TEXTS = 4

# Orders and payments
ORDER_NUMBER = 30
ORDER_NOTE = 500
ORDER_REASON = 500  # why an order is cancelled or returned, or a request declined
LINE_NOTE = 200
CUSTOMER_REQUEST = 1000
RETURN_NOTE = 500
RETURN_POLICY = 1000
VOUCHER_CODE = 32
TYPED_VOUCHER_CODE = 64
TAX_NAME = 20
PAYMENT_ACCOUNT_NAME = 100
PAYMENT_NOTE = 200
PAYMENT_REFERENCE = 50
PAID_INTO = 80
PAID_ORDERS = 100
PAYOUT_PARCELS = 500
PAYOUT_DAYS = 365
BANK_LINES = 1000
PRIVATE_LINES = 200
BANK_LINE_ID = 200
BANK_LINE_TEXT = 500
BANK_NAME = 40
BANK_NUMBER = 40
BANK_HOLDER = 80

# Delivery
CONTACT_NAME = 100  # a parcel's recipient or sender
PLACE_NAME = 100
POSTAL_CODE = 5
ZONE_NAME = 50
COURIER_SERVICE = 100
COURIER_SERVICE_NAME = 40
COURIER_KEY = 2100
TRACKING_NUMBER = 100
TRACKING_LIST = 40_000

# Chats and the helpdesk
CHANNEL_NAME = 100
SESSION_NAME = 54
PIN = 6
CUSTOMER_NOTE = 2000
NEW_CHAT_NAME = 100
ASSIGNED_CHATS = 100
LABEL_NAME = 60
LABEL_TEXT = 300  # a label's description, or why it was applied
LABELS = 50
SHORTCUT = 33  # also a CHECK constraint
QUICK_REPLY_CATEGORY = 60
LAST_MESSAGE = 500
TICKET_SUBJECT = 200  # or a checklist item
BOARD_NAME = 80  # of a ticket board, a column or a ticket template
BOARD_COLUMNS = 5
KNOWLEDGE_TITLE = 300
KNOWLEDGE_TEXT = 300_000  # about 100 pages
KNOWLEDGE_QUERY = 1000
SPARE_BUDGET_PERCENT = 80  # tests and lost-sale reviews leave the rest of a day's to customers
AI_TEST_MESSAGES = 12  # more replies in a row would be handed over as a loop

# Messages that the shop prepares
NOTIFICATION_TEXT = 2000
PREVIEW_VALUES = 20
FOLLOW_UP_TEXT = 1000
BROADCAST_NAME = 100
BROADCAST_TEXT = 2000
BROADCAST_CAPTION = 900  # leaves room in a caption for names and the opt-out line
BROADCAST_IMAGE = 200
BROADCAST_VALUE = 500
TEMPLATE_NAME = 512
TEMPLATE_LANGUAGE = 6
TEMPLATE_BODY = 1024
TEMPLATE_LINE = 60  # the header or the footer
TEMPLATE_BUTTON = 25
TEMPLATE_VALUES = 50

# Models, custom tools and webhooks
CONFIG_NAME = 100  # of an LLM configuration or a prompt template
MODEL_NAME = 200
FALLBACKS = 5  # also a CHECK constraint
PROMPT_DESCRIPTION = 500
VERDICT_REASON = 1000
VERDICT_CATEGORIES = 20
TOOL_NAME = 40
TYPED_TOOL_NAME = 100
TOOL_DESCRIPTION = 1000
TOOL_JSON = 20_000
TOOL_CREDENTIAL = 2000
AMOUNT_WORD = 40
AMOUNT_WORDS = 10
LINK_HOST = 253
LINK_HOSTS = 10
WEBHOOK_DESCRIPTION = 200
WEBHOOK_EVENTS = 100

# What only the agent's tools take
AGENT_PRODUCT = 300  # a code, or a product's name with its variant
AGENT_REPLY = 2000
AGENT_HANDLE = 12
AGENT_CHOICE = 100  # a payment method or a time, in the customer's words
AGENT_OPTION = 110
AGENT_OPTIONS = 150
AGENT_NOTE = 500
AGENT_SUMMARY = 1000
AGENT_PROPOSALS = 20
AGENT_QUOTES = 80  # the messages of one proposal
AGENT_LABELS = 5
AGENT_TICKET_SUBJECT = 150
AGENT_TICKET_TEXT = 2000

# Undo
WAITING_UNDOS = 20  # the activities that wait for a later one

# The simulator
SIMULATED_NAME = 100  # of a customer, a place or a cart's item
SIMULATED_PHONE = 30
SIMULATED_ADDRESS = 300
