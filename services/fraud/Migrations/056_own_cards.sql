-- Whether the buyer had used the card before. Null in decisions from earlier releases.
alter table decisions add column own_card boolean;
