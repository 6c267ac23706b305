# This workflow has never run. docs/development/tests.md says what to expect.
name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  tests:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: ./.github/actions/tools
      - run: sudo env "PATH=$PATH" CI=true scripts/test --all --shard=${{ matrix.shard }}/${{ strategy.job-total }}
      - name: Keep the time of each test file
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v6
        with:
          name: test-times-${{ matrix.shard }}
          path: .work/cpu-seconds.txt
          include-hidden-files: true

  simulation:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: ./.github/actions/tools
      - run: npm ci
      - name: Simulate 10,000 new seeds
        run:
          SEEDS="${GITHUB_RUN_NUMBER}0000-${GITHUB_RUN_NUMBER}9999" node -r ./scripts/test-runner/require-typescript
          test/simulation/main.ts

  vendors:
    needs: tests
    # A failed test must not hide that a vendor's package is gone.
    if: ${{ !cancelled() }}
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    defaults:
      run:
        # A test checks that this example synthesizes the stack of examples/production, which has all services.
        working-directory: examples/python
    env:
      AWS_EC2_METADATA_DISABLED: "true"
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: ./.github/actions/tools
      - uses: hashicorp/setup-terraform@v4
        with:
          terraform_wrapper: false
      - name: Install the release, and synthesize the platform
        id: install
        run: |
          ../../scripts/release --wheel
          python3 -m venv .venv
          .venv/bin/pip install ../../dist/mesos_constructs-*.whl
          npm install
          npx cdktn synth
      - name: Check the vendors' keys, packages, and downloads
        # The job has no AWS account, so the check always fails for that. Only the rows of the vendors count.
        run: |
          npx --no-install mesos-constructs check --json > check.json || true
          jq --null-input '[input.findings[] | select(.kind | IN("key", "index", "package", "download"))]' check.json > vendors.json
          cat vendors.json
          jq --exit-status 'any(.result == "ok") and all(.result != "failed")' vendors.json
      - name: Boot the platform on Ubuntu with the vendors' packages
        id: boot
        if: ${{ !cancelled() && steps.install.outcome == 'success' }}
        run: |
          npx --no-install mesos-constructs local up --yes
          npx --no-install mesos-constructs local run -- mesos-constructs status --wait
      - name: Print the log of the deployment
        if: ${{ failure() && steps.boot.outcome == 'failure' }}
        run: cat ~/.cache/mesos-constructs/*/deploy.log

  # The condition of a job cannot read secrets. Without this job, "acceptance" would be green although it has done nothing.
  find-role:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    env:
      HAS_ROLE: ${{ secrets.ACCEPTANCE_ADMIN_ROLE != '' }}
    outputs:
      exists: ${{ env.HAS_ROLE }}
    steps:
      - name: Say that nothing runs on AWS
        if: env.HAS_ROLE != 'true'
        run: |
          message='The acceptance test did NOT run on AWS, because the repository lacks the secret ACCEPTANCE_ADMIN_ROLE.'
          echo "::warning::$message"
          echo "$message" >> "$GITHUB_STEP_SUMMARY"

  acceptance:
    needs: find-role
    if: needs.find-role.outputs.exists == 'true'
    runs-on: ubuntu-24.04
    # Longer than the script's own limits, so that the clean-up can finish.
    timeout-minutes: 355
    permissions:
      contents: read
      id-token: write
    env:
      REGION: eu-west-1
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: ./.github/actions/tools
      - uses: aws-actions/configure-aws-credentials@v6
        id: login
        with:
          role-to-assume: ${{ secrets.ACCEPTANCE_ADMIN_ROLE }}
          role-duration-seconds: 21600
          aws-region: ${{ env.REGION }}
          mask-aws-account-id: true
      - name: Deploy, use, and destroy a platform on AWS
        env:
          ACCOUNT: ${{ steps.login.outputs.aws-account-id }}
          ROLE: ${{ secrets.ACCEPTANCE_ROLE }}
          OPTIONS: ${{ vars.ACCEPTANCE_OPTIONS }}
        run: |
          read -ra options <<< "$OPTIONS"
          exec scripts/acceptance "$ACCOUNT" "${options[@]}" --region "$REGION" ${ROLE:+--role "$ROLE"} --yes >> "$GITHUB_STEP_SUMMARY"
      - name: Remove the remains of a run that was killed
        if: ${{ always() && steps.login.outcome == 'success' }}
        env:
          ACCOUNT: ${{ steps.login.outputs.aws-account-id }}
        run: |
          shopt -s nullglob
          for folder in .work/acceptance/*; do
            # A cancelled run can still be cleaning up, but would die with the runner.
            pkill -KILL -f "^acceptance ${folder##*/}" || true
            scripts/acceptance "$ACCOUNT" --region "$REGION" --clean-up "${folder##*/}" --yes
          done
