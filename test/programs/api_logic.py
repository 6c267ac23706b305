"""Unit tests for the modules of programs/api that send no requests."""

import unittest

from programs.api.definitions.comparison import field_changes, normalize
from programs.api.definitions.job_comparison import job_requests
from programs.api.definitions.marathon_comparison import definition_changes, wanted_definition
from programs.api.definitions.secret_env import SecretMask, decode_secret
from programs.api.masters.amounts import build_resource, sum_resources
from programs.api.masters.mesos_client import agent_address
from programs.api.quota import quota_differences


class Comparison(unittest.TestCase):
    def test_applies_defaults_and_drops_unlisted_fields(self):
        rules = {"cpus": 1, "labels": {"=": {}}, "ports": {"*": {"port": {"~": [10000, 20000]}}}}
        reported = {"cpus": 1.0, "labels": {}, "ports": [{"port": 10001}, {"port": 80}], "version": "v"}
        self.assertEqual(normalize(reported, rules), {"cpus": 1, "ports": [{"port": 0}, {"port": 80}]})
        self.assertEqual(normalize({}, rules), {"cpus": 1})

    def test_sorts_only_unordered_lists(self):
        value, rules = {"args": ["b", "a"], "roles": ["b", "a"]}, {"args": None, "roles": None}
        self.assertEqual(normalize(value, rules, ["roles"]), {"args": ["b", "a"], "roles": ["a", "b"]})

    def test_names_variables_without_their_values(self):
        old, new = {"env": {"A": "1", "B": "2"}}, {"env": {"B": "3"}, "sidecar": {"env": {"C": "4"}}}
        expected = ["/a.env.A: removed", "/a.env.B: changed", '/a.sidecar: unset -> {"env": ["C"]}']
        self.assertEqual(field_changes("/a", old, new, str), expected)


class Autoscaling(unittest.TestCase):
    definition = {"id": "/g", "apps": [{"id": "/g/a"}, {"id": "/g/b"}, {"id": "/g/new", "instances": 2}]}
    config = {"kind": "groups", "id": "/g", "definition": definition, "comparison": {"instances": 1}, "decided": {}}
    current = {"id": "/g", "apps": [{"id": "/g/a", "instances": 5}, {"id": "/g/b", "instances": 5}]}

    def test_an_omitted_number_means_one(self):
        expected = ["/g/a.instances: 5 -> 1", "/g/b.instances: 5 -> 1", "creating /g/new"]
        self.assertEqual(definition_changes(self.config, self.current, str), expected)

    def test_only_existing_autoscaled_applications_keep_their_number(self):
        config = dict(self.config, autoscaled=["/g/a", "/g/new"])
        self.assertEqual(definition_changes(config, self.current, str), ["/g/b.instances: 5 -> 1", "creating /g/new"])
        self.assertEqual([app.get("instances") for app in wanted_definition(config, self.current)["apps"]], [5, None, 2])
        self.assertEqual(self.definition["apps"][0], {"id": "/g/a"})


class Jobs(unittest.TestCase):
    def test_removes_the_old_schedule_before_it_creates_the_new_one(self):
        config = {"id": "j", "job": {"description": "new"}, "comparison": {"description": None}, "schedule": {"id": "b"}}
        requests = job_requests(config, {"description": "old", "schedules": [{"id": "a"}]}, str)
        expected = [("PUT", "/v1/jobs/j"), ("DELETE", "/v1/jobs/j/schedules/a"), ("POST", "/v1/jobs/j/schedules")]
        self.assertEqual([request[1:3] for request in requests], expected)


class Mesos(unittest.TestCase):
    def test_merges_and_splits_ranges(self):
        def ports(*ranges):
            return sum_resources(build_resource(("ports", "RANGES", ""), [each], {}) for each in ranges)

        self.assertEqual(str(ports((1, 4), (5, 9)).without(ports((3, 3), (9, 20)))), "ports [1-2,4-8]")

    def test_a_zero_counts_as_a_limit_but_not_as_a_guarantee(self):
        empty, zero = {"limits": {}, "guarantees": {}}, {"limits": {"gpus": 0}, "guarantees": {"gpus": 0}}
        self.assertEqual(quota_differences(empty, zero), ["limit gpus none -> 0"])

    def test_reads_addresses_of_both_versions_of_ip(self):
        addresses = [agent_address({"pid": pid}) for pid in ("slave(1)@10.0.0.1:5051", "slave(1)@[fd00::1]:80")]
        self.assertEqual(addresses, [("10.0.0.1", 5051), ("fd00::1", 80)])


class Secrets(unittest.TestCase):
    def test_hides_shortened_and_earlier_values(self):
        mask = SecretMask()
        mask.remember("KEY", "correct horse")
        mask.learn({"app": {"env": {"KEY": "battery staple", "USER": "somebody"}}})
        self.assertEqual(mask.hide("correct h... battery staple, somebody"), "(secret)... (secret), somebody")

    def test_accepts_only_text_without_null_characters(self):
        cases = [(b"a", None), (b'{"f": "b"}', "f"), (b'{"f": 1}', "f"), (b"[]", "f"), (b"a\0", None), (b"\xff", None)]
        self.assertEqual([decode_secret(*case) for case in cases], ["a", "b", "1", None, None, None])
