from django.db import migrations

# A sequence also counts transactions that have not ended. The test creates it, and decides when the wait ends.
COUNT = "SELECT nextval('slow_starts')"
WAIT = "DO $$ BEGIN WHILE NOT EXISTS (SELECT FROM slow_may_end) LOOP PERFORM pg_sleep(1); END LOOP; END $$"


class Migration(migrations.Migration):
    dependencies = [("orders", "0002_order_note")]
    operations = [migrations.RunSQL([COUNT, WAIT])]
