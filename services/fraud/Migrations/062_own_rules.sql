-- The defaults of 1.0 and 1.1 are no longer built in. Those that a shop switched on or changed stay as its own rules.
-- The others are retired, and the service activates today's defaults when it starts.
-- Compatible: the upgrade to 1.3 needs a full stop.
update rules set state = 'retired', retired_at = now(), retired_by = 'configuration'
where state = 'active'
  and not exists (select from default_rules where merged in ('current', 'accepted'))
  and not exists (select from rules other where other.code = rules.code and other.activated_at is not null
                      and other.approver <> 'configuration')
  and code in (
      'customer_fraud_history', 'mailbox_fraud_history', 'phone_fraud_history', 'device_fraud_history',
      'address_fraud_history', 'card_still_held', 'customer_still_held', 'mailbox_still_held', 'device_still_held',
      'address_still_held', 'customer_many_cards', 'mailbox_many_cards', 'phone_many_cards',
      'address_and_device_shared', 'network_many_cards', 'bin_many_cards', 'shop_many_gift_cards',
      'shop_many_new_buyers', 'card_many_orders', 'card_repeated_risk', 'card_declines', 'customer_declines',
      'mailbox_declines', 'device_declines', 'customer_takeover', 'customer_takeover_gift_cards',
      'customer_new_address', 'order_through_proxy', 'customer_travel', 'order_prepaid_card', 'order_disposable_email',
      'provider_highest_risk', 'provider_elevated_risk', 'bank_fraud_decline', 'card_fraud_decline',
      'customer_fraud_decline', 'mailbox_fraud_decline', 'phone_fraud_decline', 'device_fraud_decline',
      'address_fraud_decline', 'ip_fraud_decline', 'customer_card_testing', 'ip_card_testing', 'mailbox_failed_orders',
      'trust_authenticated', 'trust_billing_address', 'trust_own_device', 'trust_own_card', 'trust_own_address',
      'trust_known_place', 'trust_staff', 'card_known_fraud', 'customer_known_fraud', 'email_known_fraud',
      'device_known_fraud', 'address_known_fraud', 'stolen_card', 'card_velocity_1h', 'card_velocity_1d',
      'card_failures_1h', 'customer_velocity_1d', 'customer_failures_1h', 'ip_failures_1h', 'card_testing',
      'network_card_testing', 'shop_card_testing', 'card_shared', 'customer_cards_7d', 'device_cards_1h', 'device_ring',
      'device_accounts', 'device_crowd', 'ring_growth', 'ring_growth_7d', 'ring_farm', 'ip_cards_1h', 'ip_customers_1d',
      'address_cards_7d', 'amount_unusual', 'refund_abuse', 'account_takeover', 'card_abroad_goods_elsewhere',
      'dear_goods_elsewhere', 'dear_at_night', 'card_abroad', 'card_abroad_new_customer', 'anomaly',
      'impossible_travel', 'billing_differs', 'shipping_differs');

-- A new shop got them as versions that were never active.
-- Compatible: the upgrade to 1.3 needs a full stop.
delete from rules
where state = 'retired' and author = 'configuration' and activated_at is null and shadow_at is null
  and not exists (select from rules other where other.code = rules.code and other.version <> rules.version);

-- The service knew which of the rules with a weight describe the same fact. Now each rule names its group.
-- Compatible: the upgrade to 1.3 needs a full stop.
update rules set evidence_group = groups.name
from (values
    ('weighted_known_frauds', array[
        'card_known_fraud', 'customer_known_fraud', 'email_known_fraud', 'device_known_fraud', 'address_known_fraud',
        'stolen_card']),
    ('weighted_many_tries', array[
        'card_velocity_1h', 'card_velocity_1d', 'card_failures_1h', 'customer_velocity_1d', 'customer_failures_1h',
        'ip_failures_1h', 'card_testing', 'network_card_testing', 'shop_card_testing']),
    ('weighted_many_share', array[
        'card_shared', 'customer_cards_7d', 'device_cards_1h', 'device_ring', 'device_accounts', 'device_crowd',
        'ring_growth', 'ring_growth_7d', 'ring_farm', 'ip_cards_1h', 'ip_customers_1d', 'address_cards_7d']),
    ('weighted_goods_elsewhere', array[
        'account_takeover', 'card_abroad_goods_elsewhere', 'dear_goods_elsewhere']),
    ('weighted_countries', array[
        'card_abroad', 'card_abroad_new_customer', 'impossible_travel', 'billing_differs', 'shipping_differs'])) as groups (name, codes)
where code = any(groups.codes) and points is null;

-- Decisions stay readable, but those that a former way of deciding made can no longer be repeated.
-- Compatible: the upgrade to 1.3 needs a full stop.
delete from rule_sets where not content::jsonb ? 'Evidence';

-- Compatible: the upgrade to 1.3 needs a full stop.
delete from policies where content::text not ilike '%AuthenticatedLossShare%';

-- Compatible: the upgrade to 1.3 needs a full stop.
update rule_sets set content = (content::jsonb - 'Evidence') || jsonb_build_object('Rules', coalesce((
    select jsonb_agg(case when name is null or rule #>> '{Rule,Points}' is not null then rule
        else jsonb_set(rule, '{Rule,Group}', to_jsonb('weighted_' || replace(name, ' ', '_'))) end order by place)
    from jsonb_array_elements(content::jsonb -> 'Rules') with ordinality as listed (rule, place),
        lateral (select content::jsonb -> 'Evidence' ->> (rule ->> 'Code')) as evidence (name)), '[]'));

-- Compatible: the upgrade to 1.3 needs a full stop.
drop table default_rules;
