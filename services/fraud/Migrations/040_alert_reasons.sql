-- The leading reason of the payment with the highest score, if that is not the one that raised the alert.
alter table alerts add column top_reason text;
