-- Results that were measured without net sales were judged by the spend.
-- Compatible: the upgrade to 1.3 needs a full stop.
update campaigns
set members = jsonb_build_object('net', coalesce(members -> 'spent', '0')) || members,
    control = jsonb_build_object('net', coalesce(control -> 'spent', '0')) || control
where members is not null;

-- Compatible: the upgrade to 1.3 needs a full stop.
update campaign_members set net_sales = spent where net_sales is null and spent is not null;
