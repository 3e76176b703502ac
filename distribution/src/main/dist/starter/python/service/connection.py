import os

from starling_wamp import connect, logins

# With several URLs, the service moves to another node when its node fails.
urls = [url.strip() for url in os.environ['APP_URL'].split(',')]
app = connect(urls, realm='app', login=logins.password('service', os.environ['APP_PASSWORD']))
